package io.intarsia.library.history;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudImage;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.cloud.CloudWarnings;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Changes names, and protects and removes versions. Each change is one record; data is left to gc.
 */
public final class HistoryChanges {
  private final Workspace workspace;
  private final ImagePermissions permissions;

  public HistoryChanges(Workspace workspace) {
    this.workspace = workspace;
    this.permissions = workspace.permissions();
  }

  public void rename(String oldName, String newName) throws IOException {
    ImageReference.checkName(newName);
    commit(catalog -> {
      Image image = requireModifiable(catalog, oldName, AccessRight.ADMIN);
      if (newName.equals(oldName)) {
        throw new LibraryException("the image is already named '" + newName + "'");
      }
      if (catalog.image(newName) != null) {
        throw ImagePermissions.nameTaken(newName);
      }
      return new CatalogChange.ImageRenamed(image.id(), newName);
    });
  }

  /** Protects a version from removal, or lifts that protection. Returns its name and number. */
  public ImageReference setProtected(ImageReference reference, boolean isProtected)
      throws IOException {
    VersionFinder.Found found =
        VersionFinder.version(workspace, workspace.intactCatalog(), reference);
    ImageReference exact = new ImageReference(found.image().name(), found.number());
    permissions.require(AccessRight.ADMIN, found.image());
    // Without a record, the store stays usable by older releases.
    if (found.image().details().isProtected(found.number()) != isProtected) {
      commit(catalog -> {
        VersionFinder.Found current = VersionFinder.version(workspace, catalog, exact);
        permissions.require(AccessRight.ADMIN, current.image());
        return new CatalogChange.VersionProtected(current.version().id(), isProtected);
      });
    }
    return exact;
  }

  /** Removes one version; a bare name is refused unless the image has only one. */
  public RemoveResult remove(ImageReference reference, boolean dryRun) throws IOException {
    Catalog catalog = workspace.intactCatalog();
    VersionFinder.Found found = VersionFinder.onlyVersion(workspace, catalog, reference);
    String name = found.image().name();
    if (!reference.hasVersion()
        && reference.name().equals(name)
        && found.image().versionCount() > 1) {
      throw new LibraryException(
          "'"
              + name
              + "' has several versions: specify one as NAME@VERSION, or use --keep-last N or"
              + " --all");
    }
    permissions.requireRemoval(found.image());
    int number = found.number();
    requireUnprotected(found.image(), number);
    requireOtherRelease(catalog, found.version().id());
    List<NeededBase> needed =
        new NeededBases(permissions, catalog).among(found.image(), List.of(number));
    List<String> warnings =
        CloudWarnings.ofRemoval(workspace.cloud(catalog), found.image(), List.of(number));
    if (!dryRun) {
      commit(current -> {
        requireOtherRelease(current, found.version().id());
        return removal(current, found.version().id());
      });
    }
    return new RemoveResult(name, List.of(number), dryRun, warnings, List.of())
        .withNeededBases(needed);
  }

  /** Removes one version with a {@link GracePeriod}. */
  public void removeWithGrace(ImageReference reference) throws IOException {
    remove(reference, true); // checks the reference, the permission and the protection
    VersionId id =
        VersionFinder.onlyVersion(workspace, workspace.intactCatalog(), reference).version().id();
    List<String> notes = List.of(GracePeriod.NOTE);
    commitRecord(workspace, current -> VersionRecord.of(expiry(current, id), notes));
  }

  /** Removes a version because its OpenStack image is being deleted. */
  public void removeForCloud(VersionId id) throws IOException {
    List<String> notes = List.of(CloudNotes.BY_CLOUD);
    commitRecord(workspace, current -> VersionRecord.of(removal(current, id, true), notes));
  }

  /** Removes all but the newest versions, and never a default version that was set. */
  public RemoveResult removeAllButLast(String name, int keep, BackupDisks disks, boolean dryRun)
      throws IOException {
    if (keep < 1) {
      throw new LibraryException(
          "--keep-last must be at least 1; to remove every version, use --all instead");
    }
    return removeAllBut(name, new Retention(keep, 0, 0, 0), disks, dryRun);
  }

  /**
   * Applies a retention policy. An explicit default version is removed only if all versions are,
   * which is refused if any is protected.
   */
  public RemoveResult removeAllBut(String name, Retention policy, BackupDisks disks, boolean dryRun)
      throws IOException {
    DamageMarks marks =
        policy.equals(Retention.NOTHING) ? DamageMarks.NONE : KnownDamage.of(workspace);
    Catalog catalog = workspace.intactCatalog();
    Image image = VersionFinder.image(permissions, catalog, name);
    permissions.requireRemoval(image);
    if (policy.equals(Retention.NOTHING)) {
      return removeAll(catalog, image, dryRun);
    }
    List<RetentionPlan.Entry> history = new ArrayList<>();
    for (Version version : catalog.versions(image.id(), true)) {
      long number = version.id().number();
      boolean isDefault = Objects.equals(number, image.defaultVersion());
      if (!isDefault && version.present() && isLeftToPatch(catalog.status(version.id()))) {
        continue;
      }
      RetentionPlan.State state =
          RetentionPlan.State.of(
              !version.present(),
              image.details().isProtected(number),
              marks.lost(version.id()) > 0);
      history.add(new RetentionPlan.Entry((int) number, version.created(), state, isDefault));
    }
    RetentionPlan plan = new RetentionPlan(history, policy, workspace.now()).considering(disks);
    List<Integer> expired = new ArrayList<>();
    List<String> warnings = new ArrayList<>(plan.warnings(name));
    CloudCatalog cloud = workspace.cloud(catalog);
    Set<Integer> downloads = downloadsInUse(catalog, image);
    NeededBases bases = new NeededBases(permissions, catalog);
    for (int number : plan.expired()) {
      String id = cloud.usedAs(image, number);
      if (id != null) {
        warnings.add(CloudWarnings.spared(name, number, id));
      } else if (!downloads.contains(number)) {
        List<NeededBase> needed = bases.among(image, List.of(number));
        needed.forEach(base -> warnings.add(base.spared()));
        if (needed.isEmpty()) {
          expired.add(number);
        }
      }
    }
    List<String> notes = List.of(policy.grace() ? GracePeriod.NOTE : RemovedVersions.EXPIRED);
    for (int number : dryRun ? List.<Integer>of() : expired) {
      commitRecord(
          workspace,
          current -> {
            Version survivor = current.version(new VersionId(image.id(), plan.newestIntact()));
            if (survivor == null || !survivor.present()) {
              throw new LibraryException(
                  "another command has removed a version of '"
                      + name
                      + "' that was to be kept; try again");
            }
            CatalogChange removal = expiry(current, new VersionId(image.id(), number));
            return VersionRecord.of(removal, notes);
          });
    }
    return new RemoveResult(name, expired, dryRun, warnings, List.of());
  }

  /**
   * The downloads by which {@code patch} follows an upstream: the newest, and the default's own.
   */
  private static Set<Integer> downloadsInUse(Catalog catalog, Image image) throws IOException {
    int newest = 0;
    int own = 0;
    for (Version version : catalog.versions(image.id(), false)) {
      VersionStatus.PatchStep step = catalog.status(version.id()).patchStep();
      if (step != null && step.kind() == VersionStatus.PatchStep.Kind.DOWNLOAD) {
        newest = (int) version.id().number();
        own = newest <= Objects.requireNonNull(image.defaultVersion()) ? newest : own;
      }
    }
    return Set.copyOf(List.of(newest, own));
  }

  /** {@code patch} removes its own candidates, which must not take the places of releases. */
  private static boolean isLeftToPatch(VersionStatus status) {
    return status.patchStep() != null && status.state().wasNeverReleased();
  }

  private RemoveResult removeAll(Catalog catalog, Image image, boolean dryRun) throws IOException {
    List<VersionId> all = catalog.versions(image.id(), false).stream().map(Version::id).toList();
    for (VersionId id : all) {
      requireUnprotected(image, id.number());
    }
    List<Integer> numbers = all.stream().map(id -> (int) id.number()).toList();
    List<NeededBase> needed = new NeededBases(permissions, catalog).among(image, numbers);
    List<String> warnings = CloudWarnings.ofRemoval(workspace.cloud(catalog), image, numbers);
    List<VersionId> defaultLast = new ArrayList<>(all);
    defaultLast.sort(
        Comparator.comparing(id -> Objects.equals(image.defaultVersion(), id.number())));
    for (VersionId id : dryRun ? List.<VersionId>of() : defaultLast) {
      commit(current -> removal(current, id));
    }
    return new RemoveResult(image.name(), numbers, dryRun, warnings, List.of())
        .withNeededBases(needed);
  }

  /** A removal by retention. The version may have come into use since that was planned. */
  private CatalogChange expiry(Catalog catalog, VersionId id) throws IOException {
    CatalogChange removal = removal(catalog, id);
    requireOtherRelease(catalog, id);
    Image image = Objects.requireNonNull(catalog.image(id.imageId()));
    String used = workspace.cloud(catalog).usedAs(image, id.number());
    if (used != null) {
      throw new LibraryException(CloudWarnings.spared(image.name(), id.number(), used));
    }
    List<NeededBase> needed =
        new NeededBases(permissions, catalog).among(image, List.of((int) id.number()));
    if (!needed.isEmpty()) {
      throw new LibraryException(needed.getFirst().spared());
    }
    return removal;
  }

  private CatalogChange removal(Catalog catalog, VersionId id) throws IOException {
    return removal(catalog, id, false);
  }

  private CatalogChange removal(Catalog catalog, VersionId id, boolean isByCloud)
      throws IOException {
    String name = Objects.requireNonNull(catalog.image(id.imageId())).name();
    Image image = VersionFinder.image(permissions, catalog, name);
    // Retention also applies to versions that the owner cannot read because they are deactivated.
    VersionFinder.requirePresent(image, id.number(), catalog.version(id));
    if (isByCloud && CloudImage.escapesLock(image, id.number())) {
      permissions.require(AccessRight.ADMIN, image);
    } else {
      permissions.requireRemoval(image);
    }
    requireUnprotected(image, id.number());
    return new CatalogChange.VersionRemoved(id, workspace.now());
  }

  /** Refuses a removal after which the image's name would refer to a version that was held back. */
  private static void requireOtherRelease(Catalog catalog, VersionId id) throws IOException {
    Image image = Objects.requireNonNull(catalog.image(id.imageId()));
    if (image.versionCount() > 1
        && Objects.equals(image.defaultVersion(), id.number())
        && !ImagePermissions.isServiceImage(image.name())
        && new ReleaseStates(catalog).previousRelease(image) == null) {
      boolean isRelease = catalog.status(id).state() == ReleaseState.RELEASED;
      throw new LibraryException(
          "%1$s@%2$d is the %3$s version of '%1$s'; first choose another with 'intarsia default', or remove the image with --all"
              .formatted(image.name(), id.number(), isRelease ? "only released" : "default"));
    }
  }

  private static void requireUnprotected(Image image, long number) throws LibraryException {
    if (image.details().isProtected(number)) {
      String version = image.name() + "@" + number;
      throw new LibraryException(
          version + " is protected; run 'intarsia unprotect " + version + "' to allow its removal");
    }
  }

  /** An image whose name or default version is going to change. */
  Image requireModifiable(Catalog catalog, String name, AccessRight needed) throws IOException {
    Image image = VersionFinder.image(permissions, catalog, name);
    permissions.require(needed, image);
    return image;
  }

  private void commit(IoFunction<Catalog, CatalogChange> change) throws IOException {
    commit(workspace, change);
  }

  /**
   * Commits a change. Removals free space on a full disk, so they may use the reserve, as may
   * prerequisites such as unlocking.
   */
  static void commit(Workspace workspace, IoFunction<Catalog, CatalogChange> change)
      throws IOException {
    commitRecord(workspace, catalog -> VersionRecord.of(change.apply(catalog)));
  }

  static void commitRecord(Workspace workspace, Workspace.RecordMaker maker) throws IOException {
    try {
      workspace.commit(null, maker);
    } catch (StoreFullException e) {
      if (!workspace.store().releaseReserve()) {
        throw e;
      }
      DebugLog.retry("the store is full, so its reserve is released", e);
      workspace.commit(null, maker);
    }
  }
}
