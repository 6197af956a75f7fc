package io.intarsia.maintain.patch;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What became of one image.
 *
 * @param from the default version when the run began
 * @param to the new version, or the one of an earlier run that stands in the way; or null
 * @param reason what keeps the image from being current; null if it is
 * @param packages the number of changed packages; null if unknown
 * @param before the scan of {@code from}; null if it failed
 */
public record PatchOutcome(
    ImageReference from,
    @Nullable VersionSummary to,
    Result result,
    @Nullable String reason,
    @Nullable Integer packages,
    VersionStatus.@Nullable Scan before) {

  public enum Result {
    CURRENT,
    RELEASED,
    /** A dry run found updates. */
    PENDING,
    /** The new version passed, and the user will release it. */
    CANDIDATE,
    REJECTED,
    /** The same update was rolled back. */
    WITHDRAWN,
    FAILED,
    /** It waits for an ancestor. */
    BLOCKED,
    /** It is locked or preserved, or has no release. */
    SKIPPED,
    UNSUPPORTED;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether its owner must act, and its descendants must wait. */
    boolean isFailure() {
      return this == REJECTED || this == WITHDRAWN || this == FAILED;
    }

    public boolean isCurrent() {
      return this == CURRENT || this == RELEASED;
    }

    /** Whether only the user's options kept it from becoming current. */
    public boolean isDeferred() {
      return this == PENDING || this == CANDIDATE;
    }
  }

  public VersionStatus after() {
    return to == null ? VersionStatus.NONE : to.status();
  }
}
