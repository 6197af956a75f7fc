package io.intarsia.maintain.mount;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an image's machine ID unset, so that each clone gets its own at first boot. The systemd and
 * D-Bus packages generate one on installation, and systemd adopts that of D-Bus.
 */
final class MachineId {
  private static final String ID = "/etc/machine-id";
  private static final String DBUS_ID = "/var/lib/dbus/machine-id";
  private static final int ID_DIGITS = 32;

  private final Path root;
  private final boolean hadSystemd;

  /** The original texts; null if there was no regular file. */
  private final @Nullable String id;

  private final @Nullable String dbusId;

  /** The original target, if D-Bus had a link to systemd's file. */
  private final @Nullable Path dbusLink;

  MachineId(Path root) throws IOException {
    this.root = root;
    this.hadSystemd = hasSystemd();
    this.id = read(ID);
    this.dbusId = read(DBUS_ID);
    Path directory = GuestPath.directory(root, "/var/lib/dbus");
    Path link = directory == null ? null : directory.resolve("machine-id");
    this.dbusLink =
        link != null && Files.isSymbolicLink(link) ? Files.readSymbolicLink(link) : null;
  }

  private boolean hasSystemd() throws IOException {
    return GuestPath.linked(root, "/lib/systemd/systemd") != null;
  }

  private @Nullable String read(String path) throws IOException {
    Path file = GuestPath.file(root, path);
    if (file == null) {
      return null;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(ID_DIGITS), StandardCharsets.ISO_8859_1);
    }
  }

  /** Removes the IDs that were generated meanwhile. */
  void restore() throws IOException {
    if (id != null || hadSystemd) {
      reset(ID, id);
    } else if (hasSystemd()) {
      reset(ID, ""); // with a read-only root, systemd needs the file
    }
    restoreDbus();
  }

  /** Removes only a new ID of D-Bus. */
  void restoreDbus() throws IOException {
    reset(DBUS_ID, dbusId);
  }

  private void reset(String path, @Nullable String original) throws IOException {
    Path file = GuestPath.file(root, path);
    if (file == null || isId(original) || !isId(read(path))) {
      return;
    }
    if (original == null) {
      Files.delete(file);
      if (path.equals(DBUS_ID) && dbusLink != null) {
        Files.createSymbolicLink(file, dbusLink);
      }
    } else {
      Files.writeString(file, original, StandardCharsets.ISO_8859_1);
    }
  }

  private static boolean isId(@Nullable String text) {
    return text != null && text.length() == ID_DIGITS;
  }
}
