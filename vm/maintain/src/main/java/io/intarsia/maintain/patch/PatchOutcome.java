package io.intarsia.maintain.patch;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What became of one image.
 *
 * @param from the default version when the run began
 * @param to the new version, or the one of an earlier run that stands in the way; or null
 * @param reason what keeps the image from being current; null if it is
 * @param omissions what was not updated
 * @param gaps those of the omissions, the scan and the upstream
 * @param packages the number of changed packages; null if unknown
 * @param before the scan of {@code from}; null if it failed
 */
public record PatchOutcome(
    ImageReference from,
    @Nullable VersionSummary to,
    Result result,
    @Nullable String reason,
    List<Omission> omissions,
    List<Gap> gaps,
    @Nullable Integer packages,
    VersionStatus.@Nullable Scan before) {

  public VersionStatus after() {
    return to == null ? VersionStatus.NONE : to.status();
  }
}
