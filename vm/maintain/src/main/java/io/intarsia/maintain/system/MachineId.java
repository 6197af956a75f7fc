package io.intarsia.maintain.system;

import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an image's machine ID unset, so that each clone gets its own at first boot. The systemd and
 * D-Bus packages generate one on installation, and systemd adopts that of D-Bus.
 */
public final class MachineId {
  private static final String ID = "/etc/machine-id";
  private static final String DBUS_ID = "/var/lib/dbus/machine-id";
  private static final int ID_DIGITS = 32;

  private final ImageFiles files;
  private final boolean hadSystemd;

  /** The original texts; null if there was no regular file. */
  private final @Nullable String id;

  private final @Nullable String dbusId;

  /** The original target, if D-Bus had a link to systemd's file. */
  private final @Nullable String dbusLink;

  public MachineId(ImageFiles files) throws IOException {
    this.files = files;
    this.hadSystemd = hasSystemd();
    this.id = read(ID);
    this.dbusId = read(DBUS_ID);
    FileStatus dbus = files.status(DBUS_ID);
    this.dbusLink =
        dbus != null && dbus.isLink() ? files.call(Call.READLINK, DBUS_ID).path() : null;
  }

  private boolean hasSystemd() throws IOException {
    return files.target("/lib/systemd/systemd") != null;
  }

  private @Nullable String read(String path) throws IOException {
    if (!files.isFile(path)) {
      return null;
    }
    try (ImageFile file = files.open(path)) {
      return RawText.of(file.read(0, ID_DIGITS));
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
  public void restoreDbus() throws IOException {
    reset(DBUS_ID, dbusId);
  }

  private void reset(String path, @Nullable String original) throws IOException {
    if (isId(original) || !isId(read(path))) {
      return;
    }
    if (original == null) {
      files.delete(path);
      if (path.equals(DBUS_ID) && dbusLink != null) {
        files.call(Call.SYMLINK, dbusLink, path);
      }
    } else {
      files.write(path, original, 0444);
    }
  }

  private static boolean isId(@Nullable String text) {
    return text != null && text.length() == ID_DIGITS;
  }
}
