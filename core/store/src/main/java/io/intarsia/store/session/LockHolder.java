package io.intarsia.store.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Observes the process that holds a file lock, through {@code /proc}. */
final class LockHolder {
  /** A read of {@code /proc/locks} can skip an entry while other locks are being released. */
  private static final int MAX_READS = 10;

  private final Path lock;
  private String counters = "";

  LockHolder(Path lock) {
    this.lock = lock;
  }

  /** Whether it has read or written anything since the last call; false if that is not visible. */
  boolean hasAdvanced() {
    String before = counters;
    counters = ioCounters();
    return !before.isEmpty() && !counters.isEmpty() && !counters.equals(before);
  }

  private String ioCounters() {
    try {
      Pattern entry =
          Pattern.compile("WRITE (\\d+) \\w+:\\w+:" + Files.getAttribute(lock, "unix:ino") + " ");
      for (int i = 0; i < MAX_READS; i++) {
        Matcher holder = entry.matcher(Files.readString(Path.of("/proc/locks")));
        if (holder.find()) {
          return Files.readString(Path.of("/proc", holder.group(1), "io"));
        }
      }
      return "";
    } catch (IOException | UnsupportedOperationException e) {
      return ""; // it has exited, or belongs to another user
    }
  }
}
