package io.intarsia.maintain.system;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.ControlCharacters;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.Reply;
import io.intarsia.maintain.agent.Space;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.disk.Part;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that mounted file systems have kept their changes. One that meets damage gives them up
 * in the background, so no program may have seen an error. After that, btrfs, FAT and older
 * versions of ext4 are read-only but still sync, whereas XFS and newer versions of ext4 fail to.
 */
final class FileSystemHealth {
  private static final int MAX_MESSAGE_BYTES = 8192;
  private static final int MAX_MESSAGES = 3;

  private final Backend backend;
  private final ImageFiles files;

  /** The host's log may have older messages about another use of the same loop device. */
  private long lastOldMessage = -1;

  private volatile @Nullable String failure;

  FileSystemHealth(Backend backend, ImageFiles files) {
    this.backend = backend;
    this.files = files;
  }

  /** Must precede the first mount. */
  void begin() throws IOException {
    Reply log = kernelWarnings("");
    lastOldMessage = log == null ? -1 : log.number();
  }

  /** Syncs the file system that is mounted at a directory, and throws if it has failed. */
  void sync(Part part, String directory, boolean isWritable) throws IOException {
    try {
      files.call(Call.SYNCFS, directory + "/");
      if (isWritable && Space.of(files, directory + "/").isReadOnly()) {
        fail(part, "it has become read-only");
      }
    } catch (SystemCallException e) {
      fail(part, e.reason());
    }
  }

  /** Throws if any file system has failed so far. */
  void requireSound() throws LibraryException {
    String message = failure;
    if (message != null) {
      throw new LibraryException(message);
    }
  }

  /** Throws the first failure, since later ones may only be its effects. */
  void fail(Part part, String symptom) throws IOException {
    if (failure == null) {
      Set<String> messages = new LinkedHashSet<>();
      Reply log = kernelWarnings(backend.device(part));
      if (log != null) {
        log.number();
        for (int i = 0; i < MAX_MESSAGES && log.hasMore(); i++) {
          String text = RawText.decode(RawText.of(log.bytes(MAX_MESSAGE_BYTES)));
          messages.add(ControlCharacters.replace(text, _ -> " "));
        }
      }
      failure =
          "the %s file system on %s has failed, so changes to it were lost (%s); repair it with 'intarsia edit --no-mount', or go back to an intact version"
              .formatted(
                  part.fileSystem().type(),
                  part.name(),
                  messages.isEmpty() ? symptom : "kernel: " + String.join("; ", messages));
    }
    requireSound();
  }

  /** Null if the kernel's log may not be read, as in a container. */
  private @Nullable Reply kernelWarnings(String device) throws IOException {
    try {
      return backend.agent().ownFiles().call(Call.KERNEL_WARNINGS, device, lastOldMessage);
    } catch (SystemCallException e) {
      DebugLog.ignored("cannot read the kernel's log", e);
      return null;
    }
  }
}
