package io.intarsia.maintain.rebase;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.release.HoldReason;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.UpgradeOptions;
import org.jspecify.annotations.Nullable;

/**
 * The options of a rebase.
 *
 * @param resolution how to resolve conflicts; null to report them and keep the image's files
 * @param command the shell command for {@link Conflict.Resolution#COMMAND}; otherwise null
 * @param hold why the version is to stay a candidate; null to release it
 * @param online whether the package manager may also use the image's own sources
 * @param allowsRemovals whether manually installed packages may be removed
 * @param patchStep is stored with the version; null unless {@code patch} asks for it
 */
public record RebaseRequest(
    Conflict.@Nullable Resolution resolution,
    @Nullable String command,
    @Nullable String message,
    HoldReason.@Nullable Cause hold,
    boolean dryRun,
    boolean online,
    boolean allowsRemovals,
    VersionStatus.@Nullable PatchStep patchStep) {
  /** Creates a user's request. */
  public RebaseRequest(
      Conflict.@Nullable Resolution resolution,
      @Nullable String command,
      @Nullable String message,
      HoldReason.@Nullable Cause hold,
      boolean dryRun,
      boolean online,
      boolean allowsRemovals) {
    this(resolution, command, message, hold, dryRun, online, allowsRemovals, null);
  }

  UpgradeOptions upgradeOptions() {
    return new UpgradeOptions(dryRun, online, allowsRemovals, resolution != null);
  }
}
