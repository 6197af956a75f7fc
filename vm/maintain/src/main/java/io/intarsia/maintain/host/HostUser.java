package io.intarsia.maintain.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

public final class HostUser {
  private HostUser() {}

  public static long id() throws IOException {
    return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
  }

  public static boolean isRoot() throws IOException {
    return id() == 0;
  }

  /** This user's directory for runtime files. */
  static Path runtimeDirectory() throws IOException {
    String xdgDirectory = System.getenv("XDG_RUNTIME_DIR");
    if (isRoot()) {
      return Path.of("/run/intarsia-mounts");
    }
    return xdgDirectory == null || xdgDirectory.isEmpty()
        ? Path.of("/tmp/intarsia-" + id())
        : Path.of(xdgDirectory, "intarsia");
  }
}
