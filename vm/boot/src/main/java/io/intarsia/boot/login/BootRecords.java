package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.bytes.debug.DebugLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes what later commands need to know about a boot: its options, its SSH settings and its
 * console log. The VM works without them, so a failure is only a warning.
 */
final class BootRecords implements Closeable {
  private final UserFiles files;
  private final Consumer<String> notes;
  private final boolean hasDirectory;
  private @Nullable SavedOptions proposed;
  private boolean isSaved;

  BootRecords(UserFiles files, Consumer<String> notes) {
    this.files = files;
    this.notes = notes;
    this.hasDirectory = createDirectory(files);
  }

  /** Service accounts may have no home directory. Commands that need the files say so. */
  private static boolean createDirectory(UserFiles files) {
    try {
      files.create();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Warns of the last boot's options that are missing from these. The last boot's stay saved until
   * {@link #saveOptions}, so that a boot that fails cannot drop {@code --no-network}.
   */
  void proposeOptions(SavedOptions options, String name) {
    SavedOptions last;
    try {
      last = SavedOptions.read(files);
    } catch (IOException e) {
      last = null; // they are damaged
    }
    proposed = options;
    if (last == null) {
      saveOptions();
      return;
    }
    List<String> dropped = new ArrayList<>(last.asArguments());
    dropped.removeAll(options.asArguments());
    if (!dropped.isEmpty()) {
      notes.accept(
          "this boot and the next 'intarsia start %s' do not use these options of the last boot: %s"
              .formatted(name, String.join(" ", dropped)));
    }
    // The file may be in plain text, or under an old data key.
    isSaved = options.equals(last) && !files.seal().keys().isEncrypted();
  }

  /** Saves the proposed options for {@code start}. */
  void saveOptions() {
    SavedOptions options = Objects.requireNonNull(proposed);
    if (!isSaved) {
      replace(options);
      isSaved = true;
    }
    try {
      if (hasDirectory) {
        options.file().write(files.directory(), files.seal());
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot save a copy of the VM's options", e);
      // The copy is needed only in another user's store, where 'start' then asks for approval.
    }
  }

  private void replace(SavedOptions options) {
    try {
      options.file().write(files.live(), files.seal());
    } catch (IOException e) {
      notes.accept("cannot save the options for 'intarsia start': " + e.getMessage());
    }
  }

  void logConsole(Qemu qemu, ConsoleFile log) {
    try {
      log.open(files);
      qemu.console().copyTo(log);
    } catch (IOException e) {
      notes.accept("cannot save the console log: " + e.getMessage());
    }
  }

  void publish(Ssh ssh, ScratchDirectory scratch) {
    try {
      if (hasDirectory) {
        scratch.deleteIfKilled(files.sshConfig());
        SshConfig.write(ssh, files);
      }
    } catch (IOException e) {
      notes.accept("cannot save the SSH configuration: " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    if (hasDirectory) {
      Files.deleteIfExists(files.sshConfig());
    }
  }
}
