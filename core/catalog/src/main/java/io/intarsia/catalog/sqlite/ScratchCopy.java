package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private copy of a catalog and its log, in the directory for temporary files. */
final class ScratchCopy {
  private ScratchCopy() {}

  /** Copies both files into a new directory; {@code why} is reported if that fails. */
  static Path of(Path file, Path log, CatalogException why) throws CatalogException {
    try {
      Path scratch = Files.createTempDirectory("intarsia-catalog");
      try {
        Files.copy(file, scratch.resolve(file.getFileName()));
        Files.copy(log, scratch.resolve(log.getFileName()));
        return scratch;
      } catch (IOException e) {
        delete(scratch);
        throw e;
      }
    } catch (IOException e) {
      e.addSuppressed(why);
      throw new CatalogException(
          "the catalog "
              + file
              + " is read-only, and cannot be copied to a temporary directory for recovery: "
              + e.getMessage(),
          e);
    }
  }

  static void delete(Path scratch) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(scratch)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
    Files.delete(scratch);
  }
}
