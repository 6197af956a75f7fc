package io.intarsia.library.transfer;

import io.intarsia.library.error.LibraryException;
import io.intarsia.store.StoreFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Implements {@link Transfer#probe} for a store in a directory. */
record DirectoryProbe(Path store) {
  private static final int TEST_BYTES = 1 << 20;

  boolean run() throws IOException {
    for (String name : StoreFile.REQUIRED_DIRECTORIES) {
      requireWritable(store.resolve(name));
    }
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(store.resolve(StoreFile.PACK.folder()), "??")) {
      for (Path folder : folders) {
        requireWritable(folder);
      }
    }
    SpaceLeft space = SpaceLeft.in(store);
    if (space == SpaceLeft.NONE) {
      throw new LibraryException(
          "the store's file system is full; enlarge it, or remove old backups there and run 'intarsia gc'");
    }
    writeTestFile();
    return space == SpaceLeft.ENOUGH;
  }

  private void requireWritable(Path directory) throws LibraryException {
    if (!Files.isWritable(directory)) {
      throw new LibraryException(
          "the store's directory '%s' is not writable; check its owner and permissions"
              .formatted(store.relativize(directory)));
    }
  }

  /** Detects an exhausted quota. The file is unlinked as soon as it is open. */
  private void writeTestFile() throws LibraryException {
    byte[] bytes = new byte[TEST_BYTES];
    ThreadLocalRandom.current().nextBytes(bytes);
    try {
      Files.write(
          store.resolve("tmp/probe-" + UUID.randomUUID()),
          bytes,
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      String reason =
          e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
      throw new LibraryException(
          "a test write to the store failed: " + reason + "; check its disk, quota and free inodes",
          e);
    }
  }
}
