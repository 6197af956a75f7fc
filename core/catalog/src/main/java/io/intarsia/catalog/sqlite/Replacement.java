package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Puts a rebuilt catalog, or its rows, in the place of another. */
final class Replacement {
  private Replacement() {}

  /**
   * Durably renames a closed, rebuilt catalog over a damaged one. Use it only then: a process with
   * the old file open would delete the new one's WAL on close.
   */
  static void replace(Path target, Path rebuilt) throws CatalogException {
    if (Files.exists(Path.of(rebuilt + "-wal"))) {
      throw new CatalogException(
          "cannot replace the store's catalog: the new file " + rebuilt + " was not closed cleanly",
          null);
    }
    try {
      sync(rebuilt, StandardOpenOption.WRITE);
      // Delete the WAL first: a stale one would be applied to the new catalog.
      Files.deleteIfExists(Path.of(target + "-wal"));
      Files.deleteIfExists(Path.of(target + "-shm"));
      Files.move(rebuilt, target, StandardCopyOption.ATOMIC_MOVE);
      Path folder = target.toAbsolutePath().getParent();
      if (folder != null) {
        sync(folder, StandardOpenOption.READ);
      }
    } catch (IOException e) {
      throw new CatalogException("cannot replace the catalog " + target + ": " + e.getMessage(), e);
    }
  }

  static void takeOver(Database target, Path rebuilt) throws CatalogException {
    target.update("ATTACH DATABASE ? AS rebuilt", rebuilt.toString());
    // References hold again when all tables are exchanged; SQLite would count them wrongly
    // meanwhile.
    target.execute("PRAGMA foreign_keys = FALSE");
    try {
      target.writing(() -> {
        Schema.CURRENT.migrate(target, (int) target.number("PRAGMA rebuilt.user_version"));
        for (String table : tables(target, "main")) {
          target.execute("DELETE FROM main." + table);
        }
        for (String table : tables(target, "rebuilt")) {
          if (!table.equals(VersionSummaries.TABLE)) { // triggers fill it
            target.execute("INSERT INTO main." + table + " SELECT * FROM rebuilt." + table);
          }
        }
        return true;
      });
    } finally {
      target.execute("PRAGMA foreign_keys = TRUE");
      target.execute("DETACH DATABASE rebuilt");
    }
  }

  private static List<String> tables(Database target, String database) throws CatalogException {
    return target.list(
        rows -> rows.text(1),
        "SELECT name FROM " + database + ".sqlite_master WHERE type = 'table' ORDER BY name");
  }

  private static void sync(Path path, StandardOpenOption option) throws IOException {
    try (FileChannel channel = FileChannel.open(path, option)) {
      channel.force(true);
    }
  }
}
