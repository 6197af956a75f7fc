package io.intarsia.maintain.mount;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The machine ID of an image that has none yet, so that each of its clones gets one at its first
 * start. Packages of systemd and D-Bus make one where they are installed.
 */
final class MachineId {
  private static final String ID = "/etc/machine-id";
  private static final String COPY = "/var/lib/dbus/machine-id";
  private static final int ID_DIGITS = 32;

  private final Path root;

  /** What stands for no ID; null where there is one, or no such file. */
  private final @Nullable String none;

  MachineId(Path root) throws IOException {
    this.root = root;
    Path file = InsidePath.file(root, ID);
    this.none = file == null || Files.size(file) >= ID_DIGITS ? null : read(file);
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  /** Takes an ID away that was made since. */
  void restore() throws IOException {
    Path file = InsidePath.file(root, ID);
    if (none != null
        && file != null
        && (Files.size(file) != none.length() || !read(file).equals(none))) {
      Files.writeString(file, none, StandardCharsets.ISO_8859_1);
      Path copy = InsidePath.file(root, COPY);
      if (copy != null) {
        Files.delete(copy);
      }
    }
  }
}
