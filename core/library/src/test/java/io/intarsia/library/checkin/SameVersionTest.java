package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.catalog.VersionId;
import io.intarsia.formats.image.AllowedBackingFiles;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.DiskImages;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.PlanStoppedException;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Check-in recognizes a disk that is already stored, unless any byte differs. */
@Tag("slow")
class SameVersionTest {
  private static final int CHUNK = 16 << 10;
  private static final int FLIPS = Boolean.getBoolean("intarsia.long") ? 10 : 3;
  private static final VersionId FIRST = new VersionId(1, 1);

  @TempDir private static Path disks;
  @TempDir private Path temporary;
  private Library library;
  private Path disk;

  /** A disk with an ext4 file system of some directories, and with swap space. */
  @BeforeAll
  static void makeDisk() throws IOException {
    Shell.run(
        disks,
        """
        mkdir -p tree/etc
        for d in $(seq 1 40); do mkdir tree/$d; seq $d 3000 > tree/$d/a; seq $d 90 > tree/$d/b; done
        ln tree/1/a tree/1/link
        truncate -s 20M fs; mke2fs -q -t ext4 -U 12345678-1234-1234-1234-123456789abc -d tree fs
        truncate -s 1M swap; mkswap -q swap 2> /dev/null
        truncate -s 24M disk
        printf 'label: gpt\\nstart=2048, size=40960\\nstart=43008, size=2048\\n' | sfdisk -q disk
        dd if=fs of=disk bs=1M seek=1 conv=notrunc,sparse status=none
        dd if=swap of=disk bs=1M seek=21 conv=notrunc,sparse status=none
        cp --sparse=always disk tool
        printf 'squashfs' > s; mksquashfs tree nested.squashfs -quiet -no-progress > /dev/null
        debugfs -w -R 'write nested.squashfs /nested.squashfs' 'tool?offset=1048576' > /dev/null 2>&1
        """);
  }

  @BeforeEach
  void create() throws IOException {
    library = Libraries.create(temporary.resolve("store"), CHUNK);
    disk = temporary.resolve("disk");
    Files.copy(disks.resolve("disk"), disk);
  }

  @AfterEach
  void close() throws IOException {
    library.close();
  }

  private CheckInResult checkIn(String name) throws IOException {
    return library.checkIn(CheckInRequest.of(disk, name), Progress.none());
  }

  private void checkIn(String name, FreeSpace freeSpace, boolean index) throws IOException {
    library.checkIn(
        CheckInRequest.builder(name).file(disk).freeSpace(freeSpace).index(index).build(),
        Progress.none());
  }

  private void assertRoundTrips(String name) throws IOException {
    Path out = temporary.resolve("out-" + System.nanoTime());
    library.checkOut(
        CheckOutRequest.builder(ImageReference.parse(name)).file(out).disk(0).verify(true).build(),
        new ByteArrayOutputStream(),
        Progress.none());
    assertThat(Files.mismatch(out, disk)).isEqualTo(-1);
    Files.delete(out);
  }

  private void flip(long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.seek(at);
      int flipped = file.read() ^ 1;
      file.seek(at);
      file.write(flipped);
    }
  }

  /** Returns the version that a check-in of the disk would reuse. */
  private @Nullable VersionId find(@Nullable VersionId derivedFrom) throws IOException {
    try (Workspace workspace = new Workspace(library.directory());
        DiskImage image =
            DiskImages.open(FileSource.open(disk), null, AllowedBackingFiles.of(disk, List.of()));
        Planning planning = new Planning(image.disks(), PlanOptions.exact())) {
      SameVersion same =
          new SameVersion.Search(
                  workspace,
                  image.disks(),
                  List.of(0),
                  planning,
                  Progress.none(),
                  workspace.store().bulkReader())
              .find("image", derivedFrom);
      return same == null ? null : same.version().id();
    }
  }

  @Test
  void identicalDiskReusesTheManifest() throws IOException {
    CheckInResult first = checkIn("image");
    assertThat(find(null)).isEqualTo(FIRST);
    CheckInResult other = checkIn("other");
    CheckInResult again = checkIn("image");

    assertThat(again.version()).isEqualTo(2);
    for (CheckInResult same : List.of(other, again)) {
      assertThat(same.id()).isEqualTo(first.id());
      assertThat(same.understood()).isEqualTo(first.understood());
      assertThat(same.virtualBytes()).isEqualTo(first.virtualBytes());
      assertThat(same.dataBytes()).isEqualTo(first.dataBytes());
      assertThat(same.newBytes() + same.metadataBytes() + same.storedBytes()).isZero();
    }
    assertRoundTrips("other");
    assertRoundTrips("image@2");
    assertThat(library.versions("image").getLast().derivedFrom()).isEqualTo("image@1");
    assertThat(library.versions("other").getLast().derivedFrom()).isNull();
    var before = library.show(ImageReference.parse("image@1"));
    var after = library.show(ImageReference.parse("other"));
    assertThat(after.disks()).isEqualTo(before.disks());
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    library.remove(ImageReference.parse("image@1"), false);
    library.remove(ImageReference.parse("image@2"), false);
    library.gc(false, Progress.none());
    assertRoundTrips("other");
    assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
  }

  /** Observes which threads run: those that compare, or those that store. */
  @Test
  void identicalDiskIsComparedInsteadOfStored() throws IOException {
    checkIn("image");
    Set<String> seen = new TreeSet<>();
    library.checkIn(
        CheckInRequest.of(disk, "other"), new OnFirstProgress(() -> seen.addAll(threadNames())));
    assertThat(seen).contains("compare-0").doesNotContain("check-in-0");
    flip(Files.size(disk) / 2);
    seen.clear();
    library.checkIn(
        CheckInRequest.of(disk, "other"), new OnFirstProgress(() -> seen.addAll(threadNames())));
    assertThat(seen).contains("check-in-0").doesNotContain("compare-0");
  }

  private static List<String> threadNames() {
    return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
  }

  @Test
  void recognizesAnIdenticalDiskInAnEncryptedStore() throws IOException {
    library.close();
    Path encrypted = temporary.resolve("sealed");
    Secret secret = Secret.of(Seeded.bytes(Seeded.fixed(), 40));
    StoreOptions options = StoreOptions.ofChunkSize(CHUNK);
    library = Libraries.createEncrypted(encrypted, options, secret).library();
    CheckInResult first = checkIn("image");
    CheckInResult again = checkIn("other");
    assertThat(again.id()).isEqualTo(first.id());
    assertThat(again.metadataBytes()).isZero();
    assertRoundTrips("other");
  }

  @Test
  void aStoppedPlanIsRedoneWhenNeeded() throws IOException {
    try (ByteSource source = FileSource.open(disk)) {
      for (boolean finished : new boolean[] {false, true}) {
        try (Planning planning = new Planning(List.of(source), PlanOptions.exact())) {
          planning.survey();
          int before = finished ? planning.plan().contents().count() : 80;
          planning.stop();
          assertThat(planning.plan().contents().count()).isEqualTo(before);
        }
      }
    }
  }

  /** The changed chunk may already be stored: the same flip in an identical chunk produces it. */
  @Test
  void singleChangedBytePreventsReuse() throws IOException {
    Set<String> ids = new HashSet<>(Set.of(checkIn("image").id()));
    Random random = Seeded.fixed();
    for (long at : random.longs(0, Files.size(disk)).distinct().limit(FLIPS).toArray()) {
      flip(at);
      assertThat(find(FIRST)).as("byte %s", at).isNull();
      assertThat(ids.add(checkIn("changed" + at).id()))
          .as("flipping byte %s yields a new ID", at)
          .isTrue();
      assertRoundTrips("changed" + at);
      flip(at);
    }
    assertThat(find(FIRST)).isEqualTo(FIRST);
    Files.write(disk, new byte[512], StandardOpenOption.APPEND);
    assertThat(find(FIRST)).isNull();
  }

  @Test
  void anyVersionWithTheSameFileSystemIsACandidate() throws IOException {
    checkIn("image");
    byte[] bytes = Files.readAllBytes(disk);
    flip(bytes.length / 2);
    checkIn("image");
    assertThat(find(null)).isEqualTo(new VersionId(1, 2));
    Files.write(disk, bytes);
    assertThat(find(new VersionId(1, 2))).isEqualTo(FIRST);
    assertThat(checkIn("image").version()).isEqualTo(3);
    assertRoundTrips("image@3");
  }

  @Test
  void doesNotReuseAnUnindexedVersion() throws IOException {
    checkIn("blind", FreeSpace.KEEP, false);
    assertThat(find(FIRST)).isNull();
    assertThat(checkIn("seeing").understood())
        .contains(new Understood("d0", "p1", "p1", "ext4", 80, null));
  }

  @Test
  void nonDefaultOptionsDisableReuse() throws IOException {
    checkIn("image");
    checkIn("dropped", FreeSpace.DROP, true);
    checkIn("blind", FreeSpace.KEEP, false);
    assertThat(library.show(ImageReference.parse("dropped")).droppedBytes()).isPositive();
    ImageReference unindexed = ImageReference.parse("blind");
    assertThat(library.show(unindexed).disks().getFirst().partitions().getFirst().problem())
        .contains("--no-index");
  }

  @Test
  void doesNotReuseAVersionWithNestedFileSystems() throws IOException {
    disk = disks.resolve("tool");
    CheckInResult first = checkIn("image");
    assertThat(first.understood()).hasSize(3);
    assertThat(find(FIRST)).isNull();
    CheckInResult again = checkIn("image");
    assertThat(again.understood()).isEqualTo(first.understood());
    assertThat(again.id()).isEqualTo(first.id());
  }

  @Test
  void doesNotReuseADamagedVersion() throws IOException {
    checkIn("image");
    try (Workspace workspace = new Workspace(library.directory())) {
      new DamageMarks(Set.of(), Map.of(FIRST, 1L)).write(workspace.location(), workspace.keys());
    }
    assertThat(find(FIRST)).isNull();
    checkIn("image");
    assertRoundTrips("image@2");
  }

  @Test
  void doesNotReuseAVersionWithAnUnreadableBlockMap() throws IOException {
    checkIn("image");
    library.close();
    try (var packs = Files.walk(library.directory().resolve("packs"))) {
      for (Path pack : packs.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(pack);
        for (int at = 100; at < bytes.length; at += 50) {
          bytes[at] ^= 1;
        }
        Files.write(pack, bytes);
        Files.deleteIfExists(
            Path.of(pack.toString().replace("/packs/", "/heal/").replace(".pack", ".heal")));
      }
    }
    assertThat(find(FIRST)).isNull();
    library = Libraries.open(library.directory());
  }

  /** Removes the version and runs gc while the disk is being compared with it. */
  @Test
  void storesTheDiskAgainIfTheMatchIsRemovedConcurrently() throws IOException {
    CheckInResult first = checkIn("image");
    library.close(); // gc skips data written by an open session
    library = Libraries.open(library.directory());
    try (Library other = Libraries.open(library.directory())) {
      CheckInResult again =
          library.checkIn(
              CheckInRequest.of(disk, "other"),
              new OnFirstProgress(() -> {
                other.changeSettings(settings -> settings.withUndeleteDays(0));
                other.remove(ImageReference.parse("image"), false);
                assertThat(other.gc(false, Progress.none()).waitingBytes()).isPositive();
              }));
      assertThat(again.id()).isEqualTo(first.id());
      assertThat(again.understood()).isEqualTo(first.understood());
      assertThat(again.newBytes()).isEqualTo(first.newBytes());
    }
    assertRoundTrips("other");
    library.gc(false, Progress.none());
    assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
    assertRoundTrips("other");
  }

  @Test
  void failsIfTheImageIsLockedDuringCheckIn() throws IOException {
    checkIn("image");
    try (Library other = Libraries.open(library.directory())) {
      OnFirstProgress lock = new OnFirstProgress(() -> other.setLocked("image", true));
      assertThatThrownBy(() -> library.checkIn(CheckInRequest.of(disk, "image"), lock))
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining("is locked");
    }
    assertThat(library.versions("image")).hasSize(1);
  }

  @Test
  void rejectsADiskThatChangesDuringCheckIn() throws IOException {
    checkIn("image");
    OnFirstProgress change =
        new OnFirstProgress(() -> Files.write(disk, new byte[1], StandardOpenOption.APPEND));
    assertThatThrownBy(() -> library.checkIn(CheckInRequest.of(disk, "image"), change))
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("changed while it was being read");
    assertThat(library.versions("image")).hasSize(1);
  }

  @Test
  void aPlanCanBeStopped() throws IOException {
    try (ByteSource source = FileSource.open(disk)) {
      Planner planner = new Planner(List.of(source), PlanOptions.exact());
      List<RegionPlan> survey = planner.survey();
      assertThat(survey).extracting(RegionPlan::signature).containsExactly("ext4", "swap");
      planner.stop();
      assertThatThrownBy(planner::plan).isInstanceOf(PlanStoppedException.class);
    }
  }

  /** Runs an action on the first progress update. */
  private static final class OnFirstProgress implements Progress {
    private final Action action;
    private boolean done;

    @FunctionalInterface
    interface Action {
      void run() throws IOException;
    }

    OnFirstProgress(Action action) {
      this.action = action;
    }

    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public void advance(long bytes) {
      if (!done) {
        done = true;
        try {
          action.run();
        } catch (IOException e) {
          throw new AssertionError(e);
        }
      }
    }

    @Override
    public void end() {}
  }
}
