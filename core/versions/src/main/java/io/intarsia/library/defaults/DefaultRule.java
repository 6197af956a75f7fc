package io.intarsia.library.defaults;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.release.HoldReason.Cause;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new version becomes the default, for every command and interface. The catalog
 * must be the one of the commit. The rules are the table in docs/reference/releases.md.
 */
public record DefaultRule(Workspace workspace, Catalog catalog) {
  /**
   * A version that is to be released.
   *
   * @param sources the versions of this store that it changes, unless the request has a history
   * @param newestSeen the number of the newest version when the command began; null if unknown
   */
  public record NewVersion(
      VersionId id,
      Fingerprint manifest,
      Instant created,
      @Nullable String message,
      List<Version> sources,
      @Nullable Integer newestSeen,
      ReleaseRequest request) {}

  /** Returns why the version must be a candidate, or null to release it. */
  public @Nullable HoldReason decide(NewVersion version) throws IOException {
    Image image = catalog.image(version.id.imageId());
    Long number = image == null || Image.isService(image.name()) ? null : image.defaultVersion();
    Cause wanted = version.request.hold();
    if (image == null || number == null) {
      return wanted == null ? null : new HoldReason(wanted, 0);
    }
    Version current = Objects.requireNonNull(catalog.version(new VersionId(image.id(), number)));
    Cause cause = cause(version, image, current);
    return cause == null ? null : new HoldReason(cause, number.intValue());
  }

  private @Nullable Cause cause(NewVersion version, Image image, Version current)
      throws IOException {
    Cause wanted = version.request.hold();
    if (wanted == Cause.PATCH || wanted == Cause.TRUNCATED || wanted == Cause.SOURCE) {
      return wanted;
    }
    boolean hasRelease = !catalog.status(current.id()).state().wasNeverReleased();
    Cause loss =
        hasRelease
                && !version.request.replace()
                && !Arrays.equals(version.manifest.toBytes(), current.manifest())
            ? new DroppedChanges(workspace, catalog, image, current, version).find()
            : null;
    if (loss != null) {
      boolean isOutdated = loss == Cause.OUTDATED || loss == Cause.OTHER_COMMAND;
      return isOutdated && wanted == Cause.KEEP_DEFAULT ? Cause.KEPT_OUTDATED : loss;
    }
    if (wanted != null && wanted != Cause.REBASE) {
      return wanted;
    }
    boolean isNewer = ReleaseRules.follows(version.id, version.created, current, workspace.now());
    boolean isDue = !hasRelease || isNewer;
    if (new ReleaseStates(catalog).isPinnedByUser(image) && (isDue || version.request.replace())) {
      return Cause.PINNED;
    }
    if (!isDue && version.request.replace()) {
      return Cause.OUTDATED; // an older version can replace the default only once it is stored
    }
    boolean changesCandidate =
        !hasRelease && version.sources.stream().anyMatch(each -> each.id().imageId() == image.id());
    return wanted == null && changesCandidate ? Cause.SOURCE : wanted;
  }
}
