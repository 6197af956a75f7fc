package io.intarsia.maintain.rebase.merge;

import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.regex.Pattern;

/** The files that snapd manages. They must match its state file, so they are merged as one. */
public final class Snaps {
  private static final String STATE = "/var/lib/snapd/state.json";

  private static final Pattern FILES =
      Pattern.compile(
          "/snap|/var/snap|/var/(lib|cache)/snapd"
              + "|/etc/systemd/(system|user)/([^/]+/)?((var-lib-snapd-|var-)?snap[-.]|snapd\\.mounts)[^/]*"
              + "|/etc/(udev/rules\\.d/70-|(dbus-1/(system|session)|modprobe|modules-load)\\.d/)snap\\.[^/]*");

  private Snaps() {}

  /** Whether snapd has run in the image, or was removed from it, since the common version. */
  static boolean haveChanged(SystemFiles common, SystemFiles ours) throws IOException {
    return !common.read(STATE).equals(ours.read(STATE));
  }

  /** Whether snapd manages this path and everything below it. */
  public static boolean isManaged(String path) {
    return FILES.matcher(path).matches();
  }
}
