package io.intarsia.mirror;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.RemoteSession.Existing;
import io.intarsia.mirror.RemoteSession.Pace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Writes, reads and deletes a small file in the folder for unfinished uploads. */
final class WriteProbe {
  private WriteProbe() {}

  /**
   * @param scratch a local directory that the caller deletes
   */
  static void run(Remote remote, Path scratch) throws IOException {
    String name = "probe-" + UUID.randomUUID();
    List<String> files = List.of(name);
    Path sent = Files.writeString(scratch.resolve(name), name);
    Path back = scratch.resolve("back");
    Remote incoming = remote.child(Layout.INCOMING);
    List<String> created = incoming.missingDirectories();
    try (var _ = uninterrupted(() -> incoming.removeIfEmpty(created));
        var _ = uninterrupted(() -> incoming.delete(files))) {
      incoming.upload(scratch, files, Existing.REPLACE, Pace.IN_ORDER, Progress.none());
      incoming.reader().download(files, back, 1, Progress.none());
      if (Files.notExists(back.resolve(name)) || Files.mismatch(sent, back.resolve(name)) >= 0) {
        throw new LibraryException("cannot read back a file that was written to " + remote);
      }
    }
  }

  /** Lets a cleanup run rclone after an interruption. */
  private static Closeable uninterrupted(Closeable cleanup) {
    return () -> {
      boolean isInterrupted = Thread.interrupted();
      try {
        cleanup.close();
      } finally {
        if (isInterrupted) {
          Thread.currentThread().interrupt();
        }
      }
    };
  }
}
