package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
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

  /**
   * The parent version: the requested one, else the base, else the image's newest version. A hidden
   * version is never a parent, and the versions of a service image are unrelated to each other.
   */
  @Nullable VersionId derivedFrom() throws IOException {
    Catalog catalog = workspace.intactCatalog();
    if (request.derivedFrom() != null) {
      return requested(catalog, request.derivedFrom());
    }
    VersionId origin = base == null ? null : base.origin(catalog);
    if (origin != null || ImagePermissions.isServiceImage(request.name())) {
      return origin;
    }
    Image existing = catalog.image(request.name());
    Long newest = existing == null ? null : existing.newestVersion();
    return existing == null || newest == null ? null : new VersionId(existing.id(), newest);
  }

  /** An OpenStack snapshot must not fail because its base was deleted while the data arrived. */
  private @Nullable VersionId requested(Catalog catalog, ImageReference parent) throws IOException {
    try {
      VersionFinder.Found found = VersionFinder.version(workspace, catalog, parent);
      requireSharedWithProject(catalog, found);
      return found.version().id();
    } catch (NoSuchVersionException e) {
      if (request.notes().stream().noneMatch(CloudNotes::isUpload)) {
        throw e;
      }
      DebugLog.ignored("the base of an uploaded image is gone", e);
      return null;
    }
  }

  /**
   * A project chooses the base of its snapshots itself, so an administrator's rebase must not give
   * it a version that it may not download.
   */
  private void requireSharedWithProject(Catalog catalog, VersionFinder.Found parent)
      throws IOException {
    Image target = catalog.image(request.name());
    if (target == null
        || target.id() == parent.image().id()
        || !ProjectNames.isProject(target.owner())) {
      return;
    }
    Principal owner = new Principal(target.owner(), Set.of(), false);
    if (!workspace.readable(catalog).forUser(owner).contains(parent.version().id())) {
      throw new LibraryException(
          "the project that owns '%s' may not download its new base; release that version and share it with the project"
              .formatted(target.name()));
    }
  }

  /**
   * Whether a user's image file is checked in. A VM's disk, a service's file and an OpenStack
   * upload are taken as they are.
   */
  boolean importsFile() {
    return !(image instanceof MachineImage || image instanceof GivenDisk)
        && !ImagePermissions.isServiceImage(request.name())
        && request.notes().stream().noneMatch(CloudNotes::isUpload);
  }

  VersionCommit versionCommit(@Nullable VersionId derivedFrom) throws IOException {
    return versionCommit(derivedFrom, /* isTruncated= */ false, /* isUnknown= */ false);
  }

  VersionCommit versionCommit(
      @Nullable VersionId derivedFrom, boolean isTruncated, boolean isUnknown) throws IOException {
    ReleaseRequest release = request.releaseOptions();
    if (isTruncated && importsFile()) {
      release = release.withHold(HoldReason.Cause.TRUNCATED);
    }
    if (isUnknown && importsFile() && request.detectsFormat()) {
      release = release.withUnknownDisk();
    }
    return new VersionCommit(
        workspace,
        quarantine,
        request,
        image,
        derivedFrom,
        sources(derivedFrom),
        base == null ? null : base.origin(workspace.catalog()),
        release,
        startNanos);
  }

  /** A whole disk owes nothing to its parent unless the request names that. */
  private List<Version> sources(@Nullable VersionId parent) throws IOException {
    if (ImagePermissions.isServiceImage(request.name())
        || (image instanceof MachineImage machine && machine.isBackup())) {
      return List.of();
    }
    Catalog catalog = workspace.catalog();
    VersionId changed = base == null || request.backing() != null ? null : base.origin(catalog);
    Integer own = request.releaseOptions().source();
    Image target = own == null ? null : catalog.image(request.name());
    List<Version> sources = new ArrayList<>();
    for (VersionId id :
        Arrays.asList(
            request.derivedFrom() != null ? parent : own == null ? changed : null,
            own == null || target == null ? null : new VersionId(target.id(), own))) {
      Version source = id == null ? null : catalog.version(id);
      if (source != null) {
        sources.add(source);
      }
    }
    return sources;
  }
}
