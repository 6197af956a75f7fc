package io.intarsia.command;

import io.intarsia.library.checkin.CheckInResult;
import org.jspecify.annotations.Nullable;

public final class ExitStatus {
  public static final int DONE = 0;
  public static final int FAILED = 1;
  public static final int WRONG_USAGE = 2;
  public static final int DAMAGE_FOUND = 3;

  /** {@code patch} was told not to install or release the updates that it found. */
  public static final int UPDATES_PENDING = 4;

  /** The result has a gap that was not accepted; see {@link CommandGaps}. */
  public static final int INCOMPLETE = 5;

  /** A boot test got no signal from the guest. */
  public static final int BOOT_UNKNOWN = 5;

  private ExitStatus() {}

  /** The status of a command that has stored a version, or none. */
  public static int of(@Nullable CheckInResult version) {
    if (version != null && version.lost() > 0) {
      return DAMAGE_FOUND;
    }
    return version != null && version.isRefused() ? FAILED : DONE;
  }
}
