package io.intarsia.library.transfer;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.Neighbors;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.damage.Quarantine;
import io.intarsia.library.edited.RecordedEdits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.InvalidObjectException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds a version, under a local image name, after all its data has been received. */
record Finishing(
    Workspace workspace,
    Quarantine quarantine,
    SharedNames names,
    SentVersion sent,
    String name,
    boolean keepsDefault) {
  /** Higher version numbers are reassigned, so that an image never runs out of numbers. */
  private static final long MAX_NUMBER = 1_000_000_000;

  /** Another call has added the version while this one checked it. */
  private static final class AddedMeanwhileException extends IOException {}

  /** Adds the version unless it exists, given its local manifest and its intact bases. */
  Received run(Fingerprint manifest, List<Fingerprint> common) throws IOException {
    ImageReference.checkName(name);
    Version existing =
        workspace.read(catalog -> Optional.ofNullable(find(catalog, manifest))).orElse(null);
    ReceivedRelease release = new ReceivedRelease(workspace, sent, manifest, keepsDefault);
    if (existing != null) {
      if (!workspace.read(catalog -> release.update(catalog, existing)).isEmpty()) {
        workspace.commitAll(null, catalog -> release.update(catalog, existing));
      }
      HoldReason held =
          workspace
              .read(catalog -> Optional.ofNullable(release.ofExisting(catalog, existing)))
              .orElse(null);
      return new Received(name, (int) existing.id().number(), false, held);
    }
    if (quarantine.lost(manifest) > 0) {
      throw incomplete();
    }
    Store store = workspace.store();
    try (Inserter inserter = store.inserter()) {
      if (!inserter.reference(manifest)) {
        throw incomplete();
      }
      FingerprintSet verified = new FingerprintSet();
      for (Fingerprint version : common) {
        Fingerprint local = names.localObject(version);
        if (local != null) {
          Needed.addObjects(new PlainNames(store.reader()), local, verified);
        }
      }
      long bytes =
          new VersionCheck(store.bulkReader(), store.parts().index().view(), verified)
              .check(manifest);
      inserter.seal();
      boolean keepsFile = ImageManifest.get(workspace.objects(), manifest).file() != null;
      TaggedFields fields = fields(manifest);
      while (true) {
        VersionRecord entry =
            workspace
                .commitAll(
                    inserter,
                    catalog ->
                        withStatus(
                            catalog, record(catalog, manifest, bytes, keepsFile, fields), release))
                .getFirst();
        if (entry.change() instanceof CatalogChange.VersionAdded added) {
          ManifestCopies.save(workspace, manifest);
          if (!sent.isCheckIn()) {
            new LateAncestors(workspace)
                .arrived(added.id(), sent.id(), missingAncestors(added.derivedFrom()));
          }
          HoldReason held = HoldReason.in(entry.fields());
          if (held != null && held.isFailure() && release.replaces()) {
            held = run(manifest, common).held();
          }
          return new Received(name, (int) added.id().number(), true, held);
        }
      }
    } catch (AddedMeanwhileException e) {
      return run(manifest, common);
    } catch (InvalidObjectException | IllegalArgumentException e) {
      throw new LibraryException("the received data is not a valid version: " + e.getMessage(), e);
    }
  }

  /** A client that checks in a disk lacks the parent with which to compare it. */
  private TaggedFields fields(Fingerprint manifest) throws IOException {
    Catalog catalog = workspace.catalog();
    TaggedFields fields = Objects.requireNonNullElse(sent.fields(), TaggedFields.NONE);
    return sent.isCheckIn()
        ? new RecordedEdits(workspace, catalog)
            .addTo(fields, manifest, derivedFrom(catalog), null, null)
        : fields;
  }

  private static List<VersionRecord> withStatus(
      Catalog catalog, VersionRecord entry, ReceivedRelease release) throws IOException {
    return entry.change() instanceof CatalogChange.VersionAdded added
        ? release.ofNew(catalog, entry, added)
        : List.of(entry);
  }

  static LibraryException incomplete() {
    return new LibraryException("the version is incomplete at the destination; run the push again");
  }

  /** The same version in this image, or null; fails if it is another image of the same name. */
  private @Nullable Version find(Catalog catalog, Fingerprint manifest) throws IOException {
    Image image = catalog.image(name);
    workspace.permissions().requireCheckIn(name, image);
    if (image == null || image.versionCount() == 0) {
      return null;
    }
    Set<Instant> siblings = new HashSet<>(sent.siblings());
    boolean isKnown = !name.equals(sent.image());
    boolean isRepeated = sent.isCheckIn() && SentNames.read(workspace).contains(checkIn());
    for (Version version : catalog.versions(image.id(), false).reversed()) {
      boolean isSame =
          sent.isCheckIn()
              ? isRepeated && Fingerprint.read(version.manifest(), 0).equals(manifest)
              : version.created().equals(sent.created());
      if (isSame) {
        return version;
      }
      isKnown |= siblings.contains(version.created());
    }
    if (!isKnown && !hadSibling(catalog, image, siblings)) {
      throw new LibraryException(
          "the name '"
              + name
              + "' belongs to a different image at the destination; choose another name with --as"
              + " NAME");
    }
    return null;
  }

  /** A removed version counts only if the name has not been used afresh since its removal. */
  private static boolean hadSibling(Catalog catalog, Image image, Set<Instant> siblings)
      throws IOException {
    List<Version> versions = catalog.versions(image.id(), true);
    long first =
        versions.stream().filter(Version::present).mapToLong(Version::recordNumber).min().orElse(0);
    RecordAuthor arrival = catalog.author(first);
    return arrival != null
        && versions.stream()
            .filter(each -> siblings.contains(each.created()))
            .map(Version::removedAt)
            .anyMatch(removal -> removal != null && removal.isAfter(arrival.at()));
  }

  /** Identifies a check-in, so that a retry after a lost response does not repeat it. */
  private Fingerprint checkIn() {
    byte[] text = (name + " " + sent.id() + " " + sent.created()).getBytes(StandardCharsets.UTF_8);
    return Fingerprint.ofChunk(text, 0, text.length);
  }

  /** The record that adds the version, or a pin or label that must precede it. */
  private VersionRecord record(
      Catalog catalog, Fingerprint manifest, long bytes, boolean keepsFile, TaggedFields fields)
      throws IOException {
    if (find(catalog, manifest) != null) {
      throw new AddedMeanwhileException();
    }
    quarantine.requireCurrent();
    Image image = catalog.image(name);
    if (keepsDefault
        && !sent.isHeldBack()
        && image != null
        && image.chosenDefault() == null
        && image.versionCount() > 0) {
      return VersionRecord.of(ReleaseRules.keepingPin(image));
    }
    if (sent.isCheckIn()) {
      SentNames.read(workspace)
          .save(workspace.store(), List.of(new SentNames.Entry(checkIn(), checkIn())));
    }
    ImagePermissions permissions = workspace.permissions();
    long imageId = image == null ? catalog.nextImageId() : image.id();
    VersionSizes sizes = sent.sizes();
    VersionId id = number(catalog, imageId);
    boolean isConsecutive = id.number() == catalog.nextVersionNumber(imageId);
    CatalogChange.VersionAdded added =
        new CatalogChange.VersionAdded(
            id,
            name,
            permissions.principal().name(),
            manifest.toBytes(),
            sent.isCheckIn() ? workspace.now() : sent.created(),
            sent.message(),
            derivedFrom(catalog),
            new VersionSizes(
                bytes,
                sizes.dataBytes(),
                sizes.newFileBytes(),
                sizes.newSkeletonBytes(),
                sizes.metadataBytes(),
                sizes.storedBytes()),
            sent.sourceFormat(),
            sent.fileSystems(),
            image == null
                ? permissions.initialAccess(workspace.store().settings().accessOfAll())
                : List.of());
    VersionRecord entry =
        new VersionRecord(
            added,
            sent.leftOut(),
            sent.notes(),
            sent.droppedBytes(),
            sent.dropped(),
            null,
            keepsFile || !isConsecutive,
            trust(catalog, added),
            fields);
    if (sent.isCheckIn()) {
      return entry;
    }
    String author =
        permissions.principal().administrator() ? sent.author() : permissions.principal().name();
    RecordAuthor arrival = new RecordAuthor(Objects.requireNonNull(author), workspace.now());
    Neighbors neighbors = sent.neighbors();
    ImageLabel label =
        neighbors == null ? null : catalog.orderLabel(added, arrival.at(), neighbors);
    return label == null
        ? entry.by(arrival)
        : VersionRecord.of(new CatalogChange.ImageLabeled(imageId, List.of(label)));
  }

  /** What the sender claims can only lower the trust that the user has here. */
  private VersionTrust trust(Catalog catalog, CatalogChange.VersionAdded added) throws IOException {
    Principal user = workspace.permissions().principal();
    VersionTrust claimed = VersionTrust.orUnknown(sent.trust());
    boolean isOwn = claimed.source() == VersionTrust.Source.USER;
    VersionTrust trust = (isOwn ? VersionTrust.ofUser(user.name()) : claimed).and(user.trust());
    VersionId parent = added.derivedFrom();
    return sent.isCheckIn() && parent != null && parent.imageId() != added.id().imageId()
        ? trust.and(new RecordedTrust(workspace, catalog).of(parent))
        : trust;
  }

  /** The sender's version number, unless it is or was in use here. */
  private VersionId number(Catalog catalog, long imageId) throws IOException {
    VersionId same = new VersionId(imageId, sent.number());
    return sent.number() > MAX_NUMBER || catalog.version(same) != null
        ? new VersionId(imageId, catalog.nextVersionNumber(imageId))
        : same;
  }

  /** The sender's ancestors that are nearer than the parent which the version has here. */
  private List<SentVersion.Ancestor> missingAncestors(@Nullable VersionId parent)
      throws IOException {
    if (parent == null) {
      return sent.ancestors();
    }
    Instant created =
        workspace.read(catalog -> Objects.requireNonNull(catalog.version(parent))).created();
    return sent.ancestors().stream().takeWhile(each -> !each.created().equals(created)).toList();
  }

  /** The nearest ancestor that this store has. */
  private @Nullable VersionId derivedFrom(Catalog catalog) throws IOException {
    if (sent.ancestors().isEmpty()) {
      return null;
    }
    SharedVersions versions = SharedVersions.read(workspace.readable(catalog), names);
    for (SentVersion.Ancestor ancestor : sent.ancestors()) {
      List<Version> same = versions.of(SharedVersions.parse(ancestor.id()));
      for (Version version : same) {
        if (version.created().equals(ancestor.created())) {
          return version.id();
        }
      }
      if (!same.isEmpty()) {
        return same.getFirst().id();
      }
    }
    return null;
  }
}
