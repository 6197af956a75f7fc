package io.intarsia.command.inventory;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** An inventory directory, locked against other processes. */
final class InventoryDirectory implements AutoCloseable {
  /** The tables that have one file for each version. */
  static final List<Table> IN_PARTS = List.of(Table.PACKAGES, Table.FILES);

  private final Path path;
  private final FileChannel lock;

  /** Creates the directory if necessary, and waits for its lock. */
  InventoryDirectory(Path path, Consumer<String> notes) throws IOException {
    this.path = Files.createDirectories(path);
    for (Table table : IN_PARTS) {
      try {
        Files.createDirectories(
            table.parts(path),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      } catch (FileAlreadyExistsException e) {
        throw new LibraryException(
            table.parts(path) + " is not a directory; move it away or choose another DIR", e);
      }
    }
    lock =
        FileChannel.open(
            path.resolve(".inventory.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (lock.tryLock() == null) {
        notes.accept("waiting for another 'intarsia inventory' in " + path);
        lock.lock();
      }
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Deletes all parts except the given ones, and any temporary files. Unrelated files are kept.
   *
   * @return the number of parts deleted
   */
  int retain(Set<String> parts) throws IOException {
    delete(path, AtomicFile::isUnfinished);
    Set<String> deleted = new HashSet<>();
    for (Table table : IN_PARTS) {
      deleted.addAll(
          delete(
              table.parts(path),
              name ->
                  AtomicFile.isUnfinished(name) || (!parts.contains(name) && Part.isName(name))));
    }
    return (int) deleted.stream().filter(Part::isName).count();
  }

  private static Set<String> delete(Path directory, Predicate<String> matches) throws IOException {
    Set<String> deleted = new HashSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (matches.test(name) && Files.deleteIfExists(file)) {
          deleted.add(name);
        }
      }
    }
    return deleted;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
