package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What all strategies of a check-in work on.
 *
 * @param file the image's file
 * @param base null unless the changes since a stored version are known
 * @param unchanged run before any data read from the image is trusted
 * @param startNanos the start of the check-in, as {@link System#nanoTime}
 */
record CheckInContext(
    Workspace workspace,
    CheckInRequest request,
    DiskImage image,
    ByteSource file,
    @Nullable ChangedBase base,
    GivenImage.Check unchanged,
    Quarantine quarantine,
    Progress progress,
    long startNanos) {

  PlanOptions planOptions() {
    return new PlanOptions(request.index(), request.freeSpace() == FreeSpace.DROP, request.drop());
  }

  /** The parent version: the requested one, else the base, else the image's newest version. */
  @Nullable VersionId derivedFrom() throws IOException {
    Catalog catalog = workspace.intactCatalog();
    if (request.derivedFrom() != null) {
      return requested(catalog, request.derivedFrom());
    }
    VersionId baseVersion = base == null ? null : base.version(catalog);
    if (baseVersion != null) {
      return baseVersion;
    }
    Image existing = catalog.image(request.name());
    Long newest = existing == null ? null : existing.newestVersion();
    return existing == null || newest == null ? null : new VersionId(existing.id(), newest);
  }

  /** An OpenStack snapshot must not fail because its base was deleted while the data arrived. */
  private @Nullable VersionId requested(Catalog catalog, ImageReference parent) throws IOException {
    try {
      return VersionFinder.version(workspace, catalog, parent).version().id();
    } catch (NoSuchVersionException e) {
      if (request.notes().stream().noneMatch(CloudNotes::isUpload)) {
        throw e;
      }
      DebugLog.ignored("the base of an uploaded image is gone", e);
      return null;
    }
  }

  VersionCommit versionCommit(@Nullable VersionId derivedFrom) {
    return new VersionCommit(workspace, quarantine, request, image, derivedFrom, startNanos);
  }
}
