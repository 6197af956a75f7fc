package io.intarsia.live;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.reference.ImageReference;
import org.jspecify.annotations.Nullable;

/**
 * The options of a commit.
 *
 * @param image the image to add the version to; null for that of the last commit, or at first a new
 *     image with the name of the live image
 * @param derivedFrom the parent of the new version; null for the backing version
 * @param keepDefault whether to keep the current default version
 * @param newestSeen see {@link io.intarsia.library.checkin.CheckInRequest#newestSeen}
 * @param patchStep see {@link io.intarsia.library.checkin.CheckInRequest#patchStep}
 * @param release see {@link io.intarsia.library.checkin.CheckInRequest#release}
 */
public record CommitRequest(
    @Nullable String image,
    @Nullable String message,
    @Nullable ImageReference derivedFrom,
    boolean keepDefault,
    @Nullable Integer newestSeen,
    VersionStatus.@Nullable PatchStep patchStep,
    @Nullable ReleaseRequest release) {
  /** Creates a request that does not check for concurrent changes. */
  public CommitRequest(
      @Nullable String image,
      @Nullable String message,
      @Nullable ImageReference derivedFrom,
      boolean keepDefault) {
    this(image, message, derivedFrom, keepDefault, null, null, null);
  }

  public CommitRequest withPatchStep(VersionStatus.@Nullable PatchStep step) {
    return new CommitRequest(image, message, derivedFrom, keepDefault, newestSeen, step, release);
  }

  public CommitRequest withRelease(ReleaseRequest other) {
    return new CommitRequest(
        image, message, derivedFrom, keepDefault, newestSeen, patchStep, other);
  }
}
