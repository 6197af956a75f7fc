package io.intarsia.library.checkin;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.defaults.DefaultRule;
import io.intarsia.library.defaults.Derivation;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.edited.RecordedEdits;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.InsertCounts;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds a stored version, given its parent (or null) and the check-in's start in nano time.
 *
 * @param sources the versions that it changes; empty for a fresh build or a backup
 * @param changed the version whose disks were written to, if the changed ranges are known
 */
record VersionCommit(
    Workspace workspace,
    Quarantine quarantine,
    CheckInRequest request,
    DiskImage image,
    @Nullable VersionId derivedFrom,
    List<Version> sources,
    @Nullable VersionId changed,
    ReleaseRequest release,
    long startNanos) {

  /**
   * The stored data of a new version.
   *
   * @param fileSystems the file systems to record in the catalog
   * @param droppedBytes bytes stored as zeros
   * @param dropped what was stored as zeros
   * @param notes warnings in addition to those of the image
   */
  record Stored(
      Fingerprint manifest,
      VersionSizes sizes,
      BlockCounts blocks,
      List<VersionFileSystem> fileSystems,
      List<Understood> understood,
      long droppedBytes,
      List<Dropped> dropped,
      List<String> notes) {

    /** Returns a copy with another manifest for the same disks, and the data stored for it. */
    Stored with(Fingerprint other, InsertCounts more, List<String> moreNotes) {
      VersionSizes larger =
          new VersionSizes(
              sizes.virtualBytes(),
              sizes.dataBytes(),
              sizes.newFileBytes(),
              sizes.newSkeletonBytes() + more.newChunkBytes(),
              sizes.metadataBytes() + more.newObjectBytes(),
              sizes.storedBytes() + more.storedBytes());
      return new Stored(
          other, larger, blocks, fileSystems, understood, droppedBytes, dropped, moreNotes);
    }
  }

  /** A precondition on the catalog, checked under the commit lock. */
  @FunctionalInterface
  interface Condition {
    void require(Catalog catalog) throws IOException;
  }

  /** The inserter is sealed, or null if nothing is new and the condition guarantees the data. */
  CheckInResult commit(@Nullable Inserter inserter, Stored stored, Condition condition)
      throws IOException {
    long lost = quarantine.lost(stored.manifest());
    VersionFinder.Found there = request.reuse() ? find(stored.manifest()) : null;
    if (there != null) {
      quarantine.requireCurrent();
      return result(there.image().name(), there.version().id().number(), stored)
          .withLost(lost)
          .withHeld(new ReleaseStates(workspace.catalog()).holdReason(there.version()));
    }
    TaggedFields fields = editedFiles(stored.manifest());
    if (request.keepDefault()) {
      keepDefault();
    }
    VersionRecord entry =
        workspace
            .commitAll(
                inserter,
                catalog -> {
                  workspace
                      .permissions()
                      .requireCheckIn(request.name(), catalog.image(request.name()));
                  condition.require(catalog);
                  quarantine.requireCurrent();
                  CatalogChange.VersionAdded added = added(catalog, stored);
                  if (lost > 0) {
                    quarantine.mark(added.id(), lost);
                  }
                  VersionRecord version =
                      new VersionRecord(
                          added,
                          leftOut(),
                          Stream.concat(notes(stored).stream(), request.notes().stream()).toList(),
                          stored.droppedBytes(),
                          stored.dropped(),
                          null,
                          request.keepFile(),
                          trust(catalog),
                          Derivation.of(sources.stream().map(Version::created).toList(), release)
                              .addTo(fields));
                  HoldReason held =
                      new DefaultRule(workspace, catalog)
                          .decide(
                              new DefaultRule.NewVersion(
                                  added.id(),
                                  stored.manifest(),
                                  added.created(),
                                  added.message(),
                                  sources,
                                  request.newestSeen(),
                                  release));
                  return held == null
                      ? List.of(version)
                      : List.of(
                          version.with(version.fields().with(HoldReason.FIELD, held)),
                          asCandidate(added.id()));
                })
            .getFirst();
    ManifestCopies.save(workspace, stored.manifest());
    long number = ((CatalogChange.VersionAdded) entry.change()).id().number();
    return result(request.name(), number, stored)
        .withLost(lost)
        .withHeld(HoldReason.in(entry.fields()));
  }

  /** Backups and the files of services are never updated. */
  private TaggedFields editedFiles(Fingerprint manifest) throws IOException {
    return (image instanceof MachineImage machine && machine.isBackup())
            || ImagePermissions.isServiceImage(request.name())
        ? TaggedFields.NONE
        : new RecordedEdits(workspace, workspace.catalog())
            .addTo(TaggedFields.NONE, manifest, derivedFrom, changed, request.patchStep());
  }

  /** A parent counts only if the request names it: a new file owes nothing to its predecessor. */
  private VersionTrust trust(Catalog catalog) throws IOException {
    VersionTrust trust =
        Objects.requireNonNullElse(request.trust(), VersionTrust.ADMINISTRATOR)
            .and(workspace.permissions().principal().trust());
    boolean namesParent = request.derivedFrom() != null || request.backing() != null;
    return derivedFrom != null && namesParent && !trust.isUntrustedByAll()
        ? trust.and(new RecordedTrust(workspace, catalog).of(derivedFrom))
        : trust;
  }

  private static VersionRecord asCandidate(VersionId id) {
    return VersionRecord.of(
        new CatalogChange.StatusChanged(id, VersionStatus.of(ReleaseState.CANDIDATE, "")));
  }

  /** An existing version with the given manifest, or null. */
  private VersionFinder.@Nullable Found find(Fingerprint manifest) throws IOException {
    Catalog catalog = workspace.catalog();
    List<Version> same = new ArrayList<>(catalog.versionsWithManifest(manifest.toBytes()));
    same.sort(Comparator.comparingLong(Version::recordNumber));
    for (Version version : same) {
      Image of = version.present() ? catalog.image(version.id().imageId()) : null;
      if (of != null && workspace.readable(catalog).contains(of, version.id().number())) {
        return new VersionFinder.Found(of, version);
      }
    }
    return null;
  }

  private CheckInResult result(String name, long number, Stored stored) {
    VersionSizes sizes = stored.sizes();
    return new CheckInResult(
        name,
        (int) number,
        stored.manifest().toHex(),
        sizes.virtualBytes(),
        sizes.dataBytes(),
        sizes.newFileBytes(),
        sizes.newSkeletonBytes(),
        stored.blocks(),
        sizes.metadataBytes(),
        sizes.storedBytes(),
        stored.droppedBytes(),
        stored.dropped(),
        (System.nanoTime() - startNanos) / 1e9,
        stored.understood(),
        leftOut(),
        notes(stored),
        0,
        false,
        List.of(),
        null);
  }

  /** Nothing is omitted if the image file itself is kept. */
  private List<String> leftOut() {
    return request.keepFile() ? List.of() : image.leftOut();
  }

  private List<String> notes(Stored stored) {
    return Stream.concat(image.notes().stream(), stored.notes.stream()).toList();
  }

  /**
   * Pins the current default version just before the new version is added. Does nothing for an
   * image without versions.
   */
  private void keepDefault() throws IOException {
    Image image = workspace.catalog().image(request.name());
    if (image == null || image.chosenDefault() != null || image.newestVersion() == null) {
      return;
    }
    workspace.commit(
        null,
        catalog -> {
          Image now = Objects.requireNonNull(catalog.image(request.name()));
          workspace.permissions().requireCheckIn(request.name(), now);
          return VersionRecord.of(ReleaseRules.keepingPin(now));
        });
  }

  private CatalogChange.VersionAdded added(Catalog catalog, Stored stored) throws IOException {
    Image existing = catalog.image(request.name());
    VersionStatus.PatchStep step = request.patchStep();
    if (step != null && existing != null) {
      workspace.permissions().requireRelease(existing); // a later run acts on it
    }
    long imageId = existing == null ? catalog.nextImageId() : existing.id();
    VersionId id = new VersionId(imageId, catalog.nextVersionNumber(imageId));
    return new CatalogChange.VersionAdded(
        id,
        request.name(),
        workspace.permissions().principal().name(),
        stored.manifest().toBytes(),
        creationTime(catalog, id),
        request.message(),
        derivedFrom,
        stored.sizes(),
        image.format(),
        stored.fileSystems(),
        existing == null
            ? workspace.permissions().initialAccess(workspace.store().settings().accessOfAll())
            : List.of(),
        step == null ? VersionStatus.NONE : VersionStatus.of(step));
  }

  /**
   * Other stores recognize a version by this time, so it must be unique in its image even if the
   * clock stands still or was set back.
   */
  private Instant creationTime(Catalog catalog, VersionId id) throws IOException {
    Instant now = workspace.now().truncatedTo(ChronoUnit.MILLIS);
    Version before =
        id.number() == 1 ? null : catalog.version(new VersionId(id.imageId(), id.number() - 1));
    Instant time =
        before != null
                && !before.created().isBefore(now)
                && before.created().isBefore(now.plusSeconds(1))
            ? before.created().plusMillis(1)
            : now;
    while (catalog.hasVersionCreatedAt(id.imageId(), time)) {
      time = time.plusMillis(1);
    }
    return time;
  }
}
