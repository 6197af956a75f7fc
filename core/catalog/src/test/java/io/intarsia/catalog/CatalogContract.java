package io.intarsia.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.catalog.CatalogChange.AccessChanged;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.CatalogChange.ImageDescribed;
import io.intarsia.catalog.CatalogChange.ImageLabeled;
import io.intarsia.catalog.CatalogChange.ImageLocked;
import io.intarsia.catalog.CatalogChange.ImageRenamed;
import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveDiscarded;
import io.intarsia.catalog.CatalogChange.LiveRebased;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.CatalogChange.OwnerChanged;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.CatalogChange.VersionRemoved;
import io.intarsia.catalog.CatalogChange.VersionReplaced;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of every catalog: the effect of each change, rejected changes, and queries. */
public abstract class CatalogContract {
  private static final VersionSizes SIZES = new VersionSizes(1000, 900, 80, 70, 60, 50);
  private static final byte[] PAYLOAD = {1, 2, 3};

  private Catalog catalog;

  /** A catalog without records. */
  protected abstract Catalog empty() throws CatalogException;

  @BeforeEach
  void open() throws CatalogException {
    catalog = empty();
  }

  @AfterEach
  void close() throws CatalogException {
    catalog.checkIntegrity();
    catalog.close();
    catalog.close();
  }

  @Test
  void aNewCatalogIsEmpty() throws CatalogException {
    assertThat(catalog.lastRecord()).isZero();
    assertThat(catalog.nextImageId()).isEqualTo(1);
    assertThat(catalog.nextVersionNumber(1)).isEqualTo(1);
    assertThat(catalog.images()).isEmpty();
    assertThat(catalog.image("web")).isNull();
    assertThat(catalog.version(new VersionId(1, 1))).isNull();
    assertThat(catalog.roots()).isEmpty();
    assertThat(catalog.totals()).isEqualTo(new CatalogTotals(0, 0, 0, 0));
    assertThat(Changes.dump(catalog)).isEmpty();
  }

  @Test
  void roundTripsAddedVersion() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    List<VersionFileSystem> fileSystems =
        List.of(
            new VersionFileSystem(0, "", "xfs", null, 7),
            new VersionFileSystem(0, "p2", "ext4", "11-22", 123_456));
    VersionAdded added = derived(new VersionId(1, 2), "web", new VersionId(1, 1), fileSystems);
    apply(added);

    Version version = Objects.requireNonNull(catalog.version(added.id()));
    assertThat(version)
        .usingRecursiveComparison()
        .isEqualTo(
            new Version(
                added.id(),
                added.manifest(),
                Changes.START,
                "why",
                new VersionId(1, 1),
                SIZES,
                "qcow2",
                2,
                2,
                null));
    assertThat(catalog.fileSystems(added.id())).isEqualTo(fileSystems);
    assertThat(catalog.children(new VersionId(1, 1)).getFirst().id()).isEqualTo(added.id());
    assertThat(catalog.image("web"))
        .isEqualTo(
            new Image(
                1,
                "web",
                "alice",
                Changes.START.plusSeconds(1),
                null,
                false,
                2,
                2L,
                ImageDetails.NONE));
    assertThat(catalog.image(1)).isEqualTo(catalog.image("web"));
    assertThat(catalog.totals()).isEqualTo(new CatalogTotals(1, 2, 1100, 990));
  }

  @Test
  void defaultsToNewestVersionUnlessPinned() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    apply(Changes.added(1, 2, "web"));
    assertThat(defaultVersion()).isEqualTo(2);
    apply(DefaultSet.of(1, 1L));
    assertThat(defaultVersion()).isEqualTo(1);
    apply(new VersionRemoved(new VersionId(1, 1), Changes.START));
    assertThat(defaultVersion()).isEqualTo(2);
    apply(Changes.added(1, 3, "web"));
    apply(DefaultSet.of(1, 2L));
    apply(DefaultSet.of(1, null));
    assertThat(defaultVersion()).isEqualTo(3);
    assertRefused(DefaultSet.of(1, 1L), "was removed");
    assertRefused(DefaultSet.of(1, 4L), "does not exist");
    assertRefused(DefaultSet.of(2, null), "no image 2");
  }

  @Test
  void emptyImageKeepsItsNameAndVersionNumbers() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    apply(new VersionRemoved(new VersionId(1, 1), Changes.START));
    assertThat(defaultVersion()).isNull();
    assertThat(catalog.versions(1, false)).isEmpty();
    assertThat(catalog.versions(1, true).getFirst().removedAt()).isEqualTo(Changes.START);
    assertThat(catalog.roots()).isEmpty();
    assertRefused(Changes.added(2, 1, "web"), "belongs to another image");
    assertRefused(Changes.added(1, 1, "web"), "duplicate version web@1");
    assertRefused(new VersionRemoved(new VersionId(1, 1), Changes.START), "was removed");
    assertRefused(
        new VersionReplaced(new VersionId(1, 1), new byte[32], SIZES, List.of()), "removed");
    apply(Changes.added(1, 2, "web"));
    assertThat(defaultVersion()).isEqualTo(2);
  }

  @Test
  void renameKeepsIdAndFreesOldName() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    apply(Changes.added(2, 1, "db"));
    assertRefused(new ImageRenamed(1, "db"), "belongs to another image");
    assertRefused(new ImageRenamed(3, "x"), "no image 3");
    apply(new ImageRenamed(1, "www"));
    assertRefused(Changes.added(1, 2, "web"), "is named www, not web");
    apply(Changes.added(1, 2, "www"));
    apply(Changes.added(3, 1, "web"));
    assertThat(catalog.images()).extracting(Image::name).containsExactly("db", "web", "www");
  }

  @Test
  void requiresSequentialImageIdsAndUniqueVersionNumbers() throws CatalogException {
    assertRefused(Changes.added(2, 1, "web"), "ID 2 is out of sequence");
    assertRefused(
        derived(new VersionId(1, 1), "web", new VersionId(1, 1), List.of()),
        "parent version of web does not exist");
    apply(Changes.added(1, 4, "web"));
    apply(Changes.added(1, 2, "web"));
    assertRefused(Changes.added(1, 2, "web"), "duplicate version web@2");
    assertThat(catalog.image("web")).extracting(Image::newestVersion).isEqualTo(4L);
    assertThat(catalog.nextVersionNumber(1)).isEqualTo(5);
    VersionFileSystem duplicate = new VersionFileSystem(0, "p1", "ext4", null, 1);
    assertRefused(
        derived(new VersionId(1, 5), "web", null, List.of(duplicate, duplicate)),
        "inconsistent change");
  }

  @Test
  void recordsAreAppliedInOrderAndOnce() throws CatalogException {
    assertThatThrownBy(() -> catalog.apply(2, Changes.added(1, 1, "web"), PAYLOAD))
        .isInstanceOf(CatalogOrderException.class);
    apply(Changes.added(1, 1, "web"));
    assertThat(catalog.apply(1, Changes.added(1, 1, "web"), PAYLOAD)).isFalse();
    assertThat(catalog.versions(1, true)).hasSize(1);
  }

  @Test
  void checkDoesNotApplyChange() throws CatalogException {
    catalog.check(Changes.added(1, 1, "web"));
    assertThat(catalog.lastRecord()).isZero();
    assertThat(catalog.images()).isEmpty();
    assertThatThrownBy(() -> catalog.check(new ImageLocked(1, true, null)))
        .isInstanceOf(ChangeRefusedException.class);
  }

  @Test
  void replacingVersionUpdatesRootAndFileSystems() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    VersionFileSystem found = new VersionFileSystem(0, "p1", "xfs", "u", 9);
    VersionId id = new VersionId(1, 1);
    apply(new VersionReplaced(id, Changes.fingerprint(99), SIZES, List.of(found)));
    Root root = catalog.roots().getFirst();
    assertThat(root.manifest()).isEqualTo(Changes.fingerprint(99));
    Version version = Objects.requireNonNull(catalog.version(id));
    assertThat(version.recordNumber()).isEqualTo(1);
    assertThat(version.sizes()).isEqualTo(SIZES);
    assertThat(catalog.fileSystems(id)).containsExactly(found);
  }

  @Test
  void findsNewestPresentVersionsByFileSystemUuid() throws CatalogException {
    List<VersionFileSystem> same =
        List.of(
            new VersionFileSystem(0, "p1", "ext4", "u-1", 9),
            new VersionFileSystem(0, "p2", "ext4", "u-1", 9));
    apply(derived(new VersionId(1, 1), "web", null, same));
    apply(derived(new VersionId(2, 1), "db", null, same));
    assertThat(newestWith("u-1", 9)).containsExactly(new VersionId(2, 1), new VersionId(1, 1));
    assertThat(newestWith("u-1", 1)).containsExactly(new VersionId(2, 1));
    apply(new VersionRemoved(new VersionId(2, 1), Changes.START));
    assertThat(newestWith("u-1", 9)).containsExactly(new VersionId(1, 1));
    assertThat(catalog.newestVersionsWithFileSystem("u-2", 9)).isEmpty();
  }

  @Test
  void totalsSaturateOnOverflow() throws CatalogException {
    VersionSizes huge = new VersionSizes(Long.MAX_VALUE, 1, 0, 0, 0, 0);
    for (long image = 1; image <= 2; image++) {
      VersionAdded added = Changes.added(image, 1, "huge-" + image);
      apply(added);
      apply(new VersionReplaced(added.id(), added.manifest(), huge, List.of()));
    }
    assertThat(catalog.totals()).isEqualTo(new CatalogTotals(2, 2, Long.MAX_VALUE, 2));
  }

  @Test
  void storesLockState() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    apply(new ImageLocked(1, true, null));
    assertThat(Objects.requireNonNull(catalog.image("web")).locked()).isTrue();
    apply(new ImageLocked(1, false, null));
    assertThat(Objects.requireNonNull(catalog.image("web")).locked()).isFalse();
  }

  @Test
  void storesLockDescriptionLabelsAccessListAndOwner() throws CatalogException {
    apply(Changes.added(1, 1, "web"));
    apply(Changes.added(2, 1, "db"));
    assertThat(details()).isEqualTo(ImageDetails.NONE);
    ImageLock lock = new ImageLock("bob", "release", true, Changes.START);
    apply(new ImageLocked(1, true, lock));
    apply(new ImageDescribed(1, "a web\tserver"));
    apply(new ImageLabeled(1, List.of(new ImageLabel("os", "debian"), new ImageLabel("a", ""))));
    apply(
        new AccessChanged(
            1,
            List.of(
                new AccessGrant("bob", AccessRight.READ),
                new AccessGrant("@dev", AccessRight.ADMIN))));
    assertThat(details())
        .isEqualTo(
            new ImageDetails(
                Map.of("bob", AccessRight.READ, "@dev", AccessRight.ADMIN),
                "a web\tserver",
                Map.of("os", "debian", "a", ""),
                lock,
                Set.of()));
    assertThat(catalog.images()).extracting(Image::details).contains(ImageDetails.NONE, details());
    apply(new ImageLocked(1, false, null));
    apply(new ImageDescribed(1, null));
    apply(new ImageLabeled(1, List.of(new ImageLabel("os", null), new ImageLabel("b", null))));
    apply(new AccessChanged(1, List.of(new AccessGrant("@dev", null))));
    apply(new AccessChanged(1, List.of(new AccessGrant("bob", AccessRight.WRITE))));
    assertThat(details())
        .isEqualTo(
            new ImageDetails(
                Map.of("bob", AccessRight.WRITE), null, Map.of("a", ""), null, Set.of()));
    apply(new OwnerChanged(1, "carol"));
    assertThat(Objects.requireNonNull(catalog.image(1)).owner()).isEqualTo("carol");
    assertRefused(new ImageDescribed(3, "x"), "no image 3");
  }

  private ImageDetails details() throws CatalogException {
    return Objects.requireNonNull(catalog.image("web")).details();
  }

  @Test
  void takesAccessListFromFirstVersionOnly() throws CatalogException {
    for (long number = 1; number <= 2; number++) {
      VersionAdded added = Changes.added(1, number, "web");
      apply(
          new VersionAdded(
              added.id(),
              added.imageName(),
              added.owner(),
              added.manifest(),
              added.created(),
              null,
              null,
              SIZES,
              "raw",
              List.of(),
              List.of(new AccessGrant("user-" + number, AccessRight.READ))));
    }
    assertThat(details().access()).containsOnlyKeys("user-1");
  }

  @Test
  void recordsKeepTheirAuthors() throws CatalogException {
    RecordAuthor author = new RecordAuthor("b\u00f6b", Changes.START.plusNanos(999));
    catalog.apply(1, Changes.added(1, 1, "web"), PAYLOAD);
    assertThat(catalog.author(1)).isNull();
    catalog.apply(2, new ImageLocked(1, true, null), author, PAYLOAD);
    assertThat(catalog.author(1)).isNull();
    assertThat(catalog.author(2)).isEqualTo(new RecordAuthor("b\u00f6b", Changes.START));
    assertThat(Changes.dump(catalog))
        .endsWith("author\t2\tb\u00f6b\t" + Changes.START.toEpochMilli());
  }

  @Test
  void backingVersionIsRootWhileLiveImageUsesIt() throws CatalogException {
    assertThat(catalog.liveImages()).isEmpty();
    VersionAdded added = Changes.added(1, 1, "web");
    apply(added);
    LiveBase base = new LiveBase(added.id(), added.manifest(), 2);
    apply(live("vm", base));
    apply(live("empty", null));
    assertThat(catalog.liveImages())
        .extracting(LiveEntry::name)
        .containsExactly("empty", "vm"); // by name
    assertThat(catalog.liveImages().getLast())
        .usingRecursiveComparison()
        .isEqualTo(new LiveEntry(2, "vm", "alice", Changes.START, 4096, base, 0));
    assertThat(catalog.roots()).hasSize(1);

    apply(new VersionReplaced(added.id(), Changes.fingerprint(98), SIZES, List.of()));
    assertThat(catalog.roots()).hasSize(2);
    apply(new VersionRemoved(added.id(), Changes.START));
    assertThat(catalog.roots()).extracting(Root::manifest).containsExactly(added.manifest());

    VersionAdded next = Changes.added(1, 2, "web");
    apply(next);
    LiveBase newBase = new LiveBase(next.id(), next.manifest(), 0);
    apply(new LiveRebased(2, newBase, 7));
    assertThat(catalog.roots()).extracting(Root::manifest).containsExactly(next.manifest());
    assertThat(catalog.liveImages().getLast())
        .usingRecursiveComparison()
        .isEqualTo(new LiveEntry(2, "vm", "alice", Changes.START, 4096, newBase, 7));
    apply(new LiveDiscarded(2));
    apply(live("vm", null));
    assertThat(catalog.liveImages()).extracting(LiveEntry::id).containsExactly(3L, 9L);
  }

  @Test
  void liveImageRequiresUnusedNameAndPresentVersion() throws CatalogException {
    VersionAdded added = Changes.added(1, 1, "web");
    LiveBase base = new LiveBase(added.id(), added.manifest(), 0);
    assertRefused(live("vm", base), "does not exist");
    apply(added);
    assertRefused(
        live("vm", new LiveBase(added.id(), Changes.fingerprint(98), 0)), "manifest mismatch");
    apply(live("vm", base));
    assertRefused(live("vm", null), "duplicate live image vm");
    assertRefused(new LiveDiscarded(1), "no live image 1");
    assertRefused(new LiveRebased(1, base, 1), "no live image 1");
    apply(new VersionRemoved(added.id(), Changes.START));
    assertRefused(new LiveRebased(2, base, 1), "was removed");
  }

  @Test
  void takeoverKeepsOriginalLiveImageUnderNewName() throws CatalogException {
    VersionAdded added = Changes.added(1, 1, "web");
    apply(added);
    LiveBase base = new LiveBase(added.id(), added.manifest(), 0);
    apply(live("vm", base));
    apply(new LiveRebased(2, base, 5));
    apply(new VersionRemoved(added.id(), Changes.START));
    LiveHost host = new LiveHost("f", "b");
    assertRefused(new LiveTakenOver(2, "vm", new byte[0], host), "duplicate live image vm");
    assertRefused(new LiveTakenOver(1, "vm-a", new byte[0], host), "no live image 1");
    apply(new LiveTakenOver(2, "vm-a", new byte[0], host));
    assertThat(catalog.liveImages())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(
            new LiveEntry(5, "vm", "alice", Changes.START, 4096, base, 0),
            new LiveEntry(2, "vm-a", "alice", Changes.START, 4096, base, 5));
  }

  @Test
  void liveImageIsInTheLastGroupThatNamedIt() throws CatalogException {
    for (String name : List.of("a", "b", "c", "d")) {
      apply(live(name, null));
    }
    assertThat(catalog.liveGroups()).isEmpty();
    assertRefused(new CatalogChange.LiveGrouped(List.of(1L, 9L)), "no live image 9");
    apply(new CatalogChange.LiveGrouped(List.of(3L, 2L, 1L)));
    apply(new CatalogChange.LiveGrouped(List.of(3L, 4L)));
    assertThat(catalog.liveGroups()).containsExactly(List.of(1L, 2L), List.of(3L, 4L));
    assertThat(Changes.dump(catalog)).filteredOn(row -> row.startsWith("live_group")).hasSize(4);
    apply(new LiveDiscarded(1));
    assertThat(catalog.liveGroups()).containsExactly(List.of(3L, 4L));
  }

  @Test
  void liveImageOnlyGrows() throws CatalogException {
    apply(live("vm", null));
    apply(new CatalogChange.LiveResized(1, 8192));
    assertRefused(new CatalogChange.LiveResized(1, 4096), "cannot shrink");
    assertThat(catalog.liveImages()).extracting(LiveEntry::virtualBytes).containsExactly(8192L);
  }

  private static LiveCreated live(String name, @Nullable LiveBase base) {
    return new LiveCreated(name, "alice", Changes.START, 4096, new byte[64], base, null);
  }

  @Test
  void storesDigestsButOmitsThemFromDump() throws CatalogException {
    byte[] object = Changes.fingerprint(1);
    assertThat(catalog.digest(object)).isNull();
    catalog.putDigest(object, Changes.fingerprint(2));
    catalog.putDigest(object, Changes.fingerprint(3));
    assertThat(catalog.digest(object)).isEqualTo(Changes.fingerprint(3));
    assertThat(Changes.dump(catalog)).isEmpty();
    assertThatThrownBy(() -> catalog.digest(new byte[31]))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void storesAndDumpsRecordPayloads() throws CatalogException {
    byte[] longest = new byte[1 << 20];
    Arrays.fill(longest, (byte) 0xa5);
    assertThat(catalog.keepsAllRecords()).isTrue();
    assertThat(catalog.record(1)).isNull();
    apply(Changes.added(1, 1, "web"));
    catalog.apply(2, new ImageLocked(1, true, null), longest);
    catalog.apply(2, new ImageLocked(1, true, null), PAYLOAD);
    assertThat(catalog.record(1)).isEqualTo(PAYLOAD);
    assertThat(catalog.record(2)).isEqualTo(longest);
    assertThat(catalog.keepsAllRecords()).isTrue();
    assertThat(Changes.dump(catalog))
        .endsWith("record\t1\t010203", "record\t2\t" + "a5".repeat(longest.length));
    try (Catalog other = empty()) {
      other.apply(1, Changes.added(1, 1, "web"), PAYLOAD);
      other.apply(2, new ImageLocked(1, true, null), new byte[] {4});
      assertThat(catalog.firstDifference(other))
          .contains("record\t2\ta5a5", "record\t2\t04")
          .hasSizeLessThan(1000);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(11, 13);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void invariantsHoldAfterEveryRandomChange(long seed) throws CatalogException {
    List<CatalogChange> changes = new Changes(new Random(seed)).next(150);
    try (Catalog catalog = empty()) {
      long versions = 0;
      for (int i = 0; i < changes.size(); i++) {
        catalog.apply(i + 1, changes.get(i), Changes.payload(i + 1));
        assertThat(catalog.lastRecord()).isEqualTo(i + 1);
        long now = 0;
        long present = 0;
        List<VersionId> defaults = new ArrayList<>();
        for (Image image : catalog.images()) {
          List<Version> all = catalog.versions(image.id(), true);
          for (int n = 0; n < all.size(); n++) {
            assertThat(all.get(n).id()).isEqualTo(new VersionId(image.id(), n + 1));
          }
          assertThat(catalog.nextVersionNumber(image.id())).isEqualTo(all.size() + 1);
          assertThat(catalog.versions(image.id(), false)).hasSize((int) image.versionCount());
          Long defaultVersion = image.defaultVersion();
          if (defaultVersion != null) {
            defaults.add(new VersionId(image.id(), defaultVersion));
            assertThat(catalog.version(new VersionId(image.id(), defaultVersion)))
                .satisfies(version -> assertThat(version.present()).isTrue());
          }
          now += all.size();
          present += image.versionCount();
        }
        assertThat(catalog.defaults().stream().map(each -> each.version().id()))
            .containsExactlyInAnyOrderElementsOf(defaults);
        assertThat(catalog.presentVersions()).hasSize((int) present);
        assertThat(now).isGreaterThanOrEqualTo(versions);
        assertThat(catalog.roots()).hasSizeGreaterThanOrEqualTo((int) present);
        assertThat(catalog.totals().versions()).isEqualTo(present);
        versions = now;
      }
    }
  }

  private static VersionAdded derived(
      VersionId id, String name, @Nullable VersionId from, List<VersionFileSystem> fileSystems) {
    return new VersionAdded(
        id,
        name,
        "alice",
        Changes.fingerprint(5),
        Changes.START.plusNanos(999_999),
        "why",
        from,
        SIZES,
        "qcow2",
        fileSystems,
        List.of());
  }

  private void apply(CatalogChange change) throws CatalogException {
    catalog.check(change);
    assertThat(catalog.apply(catalog.lastRecord() + 1, change, PAYLOAD)).isTrue();
  }

  private void assertRefused(CatalogChange change, String expectedMessage) throws CatalogException {
    List<String> before = Changes.dump(catalog);
    long next = catalog.lastRecord() + 1;
    assertThatThrownBy(() -> catalog.apply(next, change, PAYLOAD))
        .isInstanceOf(ChangeRefusedException.class)
        .hasMessageContaining(expectedMessage);
    assertThat(Changes.dump(catalog)).isEqualTo(before);
  }

  private @Nullable Long defaultVersion() throws CatalogException {
    return Objects.requireNonNull(catalog.image(1)).defaultVersion();
  }

  private List<VersionId> newestWith(String uuid, long limit) throws CatalogException {
    return catalog.newestVersionsWithFileSystem(uuid, limit).stream().map(Version::id).toList();
  }
}
