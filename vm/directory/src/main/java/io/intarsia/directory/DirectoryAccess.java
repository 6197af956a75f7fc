package io.intarsia.directory;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.work.Waits;
import io.intarsia.directory.files.DirectoryLock;
import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.recovery.DatabaseFile;
import io.intarsia.directory.recovery.DirectoryLayout;
import io.intarsia.directory.recovery.FileCheck;
import io.intarsia.directory.storing.StoredVersions;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.sqlite.InUseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reaches a directory through the process that has it mounted, or opens it if there is none. */
record DirectoryAccess(LocalServices library, Consumer<String> warnings) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Covers the checkpoint of a process that was just unmounted. */
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);

  /** Web pages wait for this. */
  private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(10);

  /** For requests that open the directory only to read it, or that report its state themselves. */
  DirectoryAccess(LocalServices library) {
    this(library, _ -> {});
  }

  DirectoryLayout layout() {
    return new DirectoryLayout(library.directory());
  }

  /** Creates the directory's root if necessary, and excludes other processes. */
  static DirectoryLock lock(LocalServices library) throws IOException {
    Path root = new DirectoryLayout(library.directory()).root();
    DirectoryOwner.createDirectories(root);
    return poll(LOCK_TIMEOUT, () -> Optional.ofNullable(DirectoryLock.tryLock(root)));
  }

  private static <T> T poll(Duration timeout, IoSupplier<Optional<T>> attempt) throws IOException {
    long start = System.nanoTime();
    for (Optional<T> result = attempt.get(); ; result = attempt.get()) {
      if (result.isPresent()) {
        return result.get();
      }
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw new LibraryException(
            "the live directory is in use by another process, such as 'mount --live' or 'mirror'");
      }
      Waits.await("the live directory", () -> Thread.sleep(POLL_INTERVAL));
    }
  }

  boolean isMounted() throws IOException {
    return ControlSocket.ask(layout(), ControlRequest.PATHS, List.of()) != null;
  }

  /** The options for a command other than {@code mount}. */
  OpenDirectory.Options options(boolean repairs) throws IOException {
    return new OpenDirectory.Options(
        (Integer) Files.getAttribute(library.directory(), "unix:uid"),
        (Integer) Files.getAttribute(library.directory(), "unix:gid"),
        repairs,
        System::nanoTime,
        _ -> {});
  }

  /** A report is empty if the directory has no database yet. */
  List<String> ask(ControlRequest request, List<String> arguments) throws IOException {
    try {
      return poll(
          request == ControlRequest.USAGE ? USAGE_TIMEOUT : LOCK_TIMEOUT,
          () -> {
            List<String> answer = ControlSocket.ask(layout(), request, arguments);
            DirectoryLock lock = answer == null ? DirectoryLock.tryLock(layout().root()) : null;
            return Optional.ofNullable(lock == null ? answer : answer(lock, request, arguments));
          });
    } catch (InUseException e) {
      throw new LibraryException("an earlier release has it mounted; mount it again", e);
    }
  }

  private List<String> answer(DirectoryLock lock, ControlRequest request, List<String> arguments)
      throws IOException {
    if (request.changes()) {
      try (OpenDirectory directory = new OpenDirectory(library, lock, options(false))) {
        directory.warnings().forEach(warnings);
        List<String> answer = request.answer(directory, arguments);
        directory.files().closeUnused();
        directory.checkpoints().unusedFiles().delete();
        return answer;
      }
    }
    DatabaseFile database = new DatabaseFile(layout(), library);
    try (lock;
        Names names = database.open()) {
      if (names == null) {
        return List.of();
      }
      try (StoredVersions versions = StoredVersions.of(library, new DirectoryRow(names).image())) {
        FileCheck check = new FileCheck(names, new HostFiles(layout().written()), versions);
        return request.answer(new DirectoryReports(database, check), arguments);
      }
    }
  }
}
