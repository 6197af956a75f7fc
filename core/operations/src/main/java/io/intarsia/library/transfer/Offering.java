package io.intarsia.library.transfer;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Neighbors;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.defaults.Ancestry;
import io.intarsia.library.history.Parents;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.status.StoredOptions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

final class Offering {
  private static final int MAX_SIBLINGS = 100;
  private static final int MAX_ANCESTORS = 16;
  private static final int MAX_SIMILAR = 64;
  private static final int MAX_WITH_FILE_SYSTEM = 8;

  private final Workspace workspace;
  private final Catalog catalog;
  private final ReadableVersions readable;
  private final SharedNames names;
  private final Image image;
  private final Version version;

  private Offering(
      Workspace workspace, Catalog catalog, SharedNames names, VersionFinder.Found found)
      throws IOException {
    this.workspace = workspace;
    this.catalog = catalog;
    this.readable = workspace.readable(catalog);
    this.names = names;
    this.image = found.image();
    this.version = found.version();
  }

  /** Describes a version under its store-independent id. */
  static Offer of(Workspace workspace, SharedNames names, VersionFinder.Found found, Fingerprint id)
      throws IOException {
    return workspace.read(
        catalog -> new Offering(workspace, catalog, names, found).offer(id.toHex()));
  }

  private Offer offer(String id) throws IOException {
    // The receiver recognizes the image by these dates, so they include versions that are hidden
    // now.
    List<Version> order = withoutRepeats(catalog.versions(image.id(), true));
    List<Version> siblings = new ArrayList<>(order);
    siblings.removeIf(each -> each.id().equals(version.id()));
    siblings.sort(
        Comparator.comparingLong(each -> Math.abs(each.id().number() - version.id().number())));
    List<Version> nearest = siblings.stream().filter(Version::present).limit(MAX_SIBLINGS).toList();
    // The receiver may only have versions that have since been removed here.
    Stream<Version> removed = siblings.stream().filter(each -> !each.present()).limit(MAX_SIBLINGS);
    List<Version> ancestors = ancestors();
    List<VersionFileSystem> fileSystems = catalog.fileSystems(version.id());
    VersionRecord entry = VersionRecordCodec.decode(workspace.readRecord(version.recordNumber()));
    RecordAuthor author = entry.author();
    SentVersion sent =
        new SentVersion(
            id,
            image.name(),
            version.id().number(),
            version.created(),
            Stream.concat(nearest.stream(), removed).map(Version::created).toList(),
            author == null ? owner(entry) : author.name(),
            version.message(),
            named(ancestors),
            version.sizes(),
            version.sourceFormat(),
            fileSystems,
            entry.leftOut(),
            entry.notes(),
            entry.droppedBytes(),
            entry.dropped(),
            neighbors(order),
            ReceivedStatus.toSend(new ReleaseStates(catalog), image, version),
            trust(),
            entry.fields().isEmpty() ? null : entry.fields(),
            null);
    return new Offer(
        sent,
        similar(nearest, ancestors, fileSystems),
        new StoredOptions(workspace, catalog).toSend(image),
        Ancestry.toSend(catalog, image, version));
  }

  /** The name of another user may belong to somebody else at the receiver. */
  private VersionTrust trust() throws IOException {
    VersionTrust trust = new RecordedTrust(workspace, catalog).of(version.id());
    return trust.isUntrustedByAll() || workspace.permissions().principal().trusts(trust)
        ? trust
        : VersionTrust.of(VersionTrust.Source.OTHER_USERS);
  }

  /** Omits the removed versions that were received again. */
  private List<Version> withoutRepeats(List<Version> order) {
    Set<Instant> present = dates(order.stream().filter(Version::present));
    return order.stream()
        .filter(each ->
            each.present() || each.id().equals(version.id()) || !present.contains(each.created()))
        .toList();
  }

  private Neighbors neighbors(List<Version> order) {
    int place = order.stream().map(Version::id).toList().indexOf(version.id());
    List<Version> older = nearest(order.subList(0, place).reversed());
    List<Version> newer = nearest(order.subList(place + 1, order.size()));
    return new Neighbors(
        dates(older.stream()),
        dates(newer.stream()),
        dates(Stream.concat(older.stream(), newer.stream()).filter(each -> !each.present())));
  }

  private static Set<Instant> dates(Stream<Version> versions) {
    return versions.map(Version::created).collect(Collectors.toUnmodifiableSet());
  }

  /**
   * The nearest versions on one side. Each kind has its own limit, because the receiver may have
   * only those that were added earlier, or only removed ones.
   */
  private List<Version> nearest(List<Version> nearestFirst) {
    Predicate<Version> isEarlier = each -> each.recordNumber() < version.recordNumber();
    Predicate<Version> isPresent = Version::present;
    return Stream.of(
            isPresent.and(isEarlier), isPresent.and(isEarlier.negate()), isPresent.negate())
        .flatMap(kind -> nearestFirst.stream().filter(kind).limit(MAX_SIBLINGS))
        .toList();
  }

  private static @Nullable String owner(VersionRecord entry) {
    return entry.change() instanceof CatalogChange.VersionAdded added ? added.owner() : null;
  }

  /** The ancestors that still exist and that the user may read. */
  private List<Version> ancestors() throws IOException {
    List<Version> ancestors = new ArrayList<>();
    Parents parents = new Parents(catalog);
    Set<VersionId> seen = new HashSet<>(Set.of(version.id()));
    VersionId id = parents.of(version);
    while (id != null && seen.add(id) && ancestors.size() < MAX_ANCESTORS) {
      Version next = catalog.version(id);
      if (next != null && isReadable(next)) {
        ancestors.add(next);
      }
      id = next == null ? null : parents.of(next);
    }
    return ancestors;
  }

  private boolean isReadable(Version other) throws IOException {
    return other.present() && readable.contains(other.id());
  }

  private List<SentVersion.Ancestor> named(List<Version> ancestors) throws IOException {
    List<SentVersion.Ancestor> named = new ArrayList<>();
    for (Version ancestor : ancestors) {
      Fingerprint id = names.shared(Fingerprint.read(ancestor.manifest(), 0));
      if (id != null) {
        named.add(new SentVersion.Ancestor(id.toHex(), ancestor.created()));
      }
    }
    return named;
  }

  /** The neighboring versions of the image come first, then the ancestors. */
  private List<String> similar(
      List<Version> siblings, List<Version> ancestors, List<VersionFileSystem> fileSystems)
      throws IOException {
    List<Version> likely = new ArrayList<>(siblings);
    likely.addAll(Math.min(2, likely.size()), ancestors);
    for (VersionFileSystem fileSystem : fileSystems) {
      String uuid = fileSystem.uuid();
      if (uuid != null) {
        likely.addAll(catalog.newestVersionsWithFileSystem(uuid, MAX_WITH_FILE_SYSTEM));
      }
    }
    DamageMarks marks = KnownDamage.of(workspace);
    likely.removeIf(each -> marks.lost(each.id()) > 0);
    Set<String> similar = new LinkedHashSet<>();
    for (Version each : likely) {
      Fingerprint id = names.shared(Fingerprint.read(each.manifest(), 0));
      if (id != null && isReadable(each) && similar.size() < MAX_SIMILAR) {
        similar.add(id.toHex());
      }
    }
    return List.copyOf(similar);
  }
}
