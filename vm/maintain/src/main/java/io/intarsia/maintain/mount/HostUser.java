package io.intarsia.maintain.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The user who runs this process. */
final class HostUser {
  private HostUser() {}

  static long id() throws IOException {
    return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
  }

  static boolean isRoot() throws IOException {
    return id() == 0;
  }

  /** Where this user keeps what lasts as long as a process. */
  static Path runtimeDirectory() throws IOException {
    String own = System.getenv("XDG_RUNTIME_DIR");
    if (isRoot()) {
      return Path.of("/run/intarsia-mounts");
    }
    return own == null || own.isEmpty()
        ? Path.of("/tmp/intarsia-" + id())
        : Path.of(own, "intarsia");
  }
}
