package io.intarsia.backup.restore;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Removes what a restore has created, in reverse order, unless it is kept. */
final class Undo implements AutoCloseable {
  private final Deque<Entry> entries = new ArrayDeque<>();
  private final Consumer<String> warnings;

  private record Entry(String what, IoAction removal) {}

  /**
   * @param warnings receives what could not be removed
   */
  Undo(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  void add(String what, IoAction removal) {
    entries.push(new Entry(what, removal));
  }

  /** Creates an empty file that only its owner can read; fails if the name is taken. */
  Path createFile(Path file) throws IOException {
    createDirectories(file.getParent() == null ? file : file.getParent());
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    add(file.toString(), () -> Files.deleteIfExists(file));
    return file;
  }

  /** QEMU's user must be able to traverse these directories, regardless of the umask. */
  void createDirectories(Path directory) throws IOException {
    Path parent = directory.getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent);
      Files.createDirectory(directory);
      add(directory.toString(), () -> Files.deleteIfExists(directory));
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }
  }

  /** Keeps everything, unless the result is closed. */
  Undo keepAll() {
    Undo later = new Undo(warnings);
    later.entries.addAll(entries);
    entries.clear();
    return later;
  }

  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    for (Entry each : entries) {
      try {
        each.removal.run();
      } catch (IOException | RuntimeException e) {
        DebugLog.ignored("cannot undo a step of the restore", e);
        warnings.accept("cannot clean up " + each.what + ": " + e.getMessage());
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
