package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.plan.FullListing;
import io.intarsia.library.checkin.plan.FullListing.Reason;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.unchanged.FailedListings;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unchanged file systems are not listed again, on any disk and in any volume. */
@Tag("slow")
class UnchangedVolumesTest {
  private static final int MIB = 1 << 20;
  private static final int STRIPE = 16 << 10;
  private static final int DIRECTORIES = 20;
  private static final int FILES = 30;

  /** The size of each file system. */
  private static final int SIZE = 6 * MIB;

  /** Where the extents of a physical volume begin. Each has 1 MiB. */
  private static final int DATA = 64 << 10;

  private static final String STRIPED = volume("striped", 6, "\"pv0\", 0, \"pv1\", 0");
  private static final String LINEAR = volume("linear", 6, "\"pv0\", 3");

  @TempDir private static Path shared;
  @TempDir private Path directory;
  private final Random random = Seeded.fixed();

  /** Two physical volumes, and a disk with a partition for FAT and one for ext4. */
  private final List<byte[]> disks = new ArrayList<>();

  private byte[] ext4;

  @BeforeAll
  static void makeFileSystems() throws IOException {
    Shell.run(
        shared,
        """
        for d in $(seq 1 %d); do
          mkdir -p tree/d$d
          for f in $(seq 1 %d); do echo $d $f > tree/d$d/$f; done
        done
        seq 1 60000 > tree/large; ln tree/d1/1 tree/link
        truncate -s 6M ext4 fat nested
        mke2fs -q -t ext4 -b 4096 -O ^has_journal -d tree ext4
        mksquashfs tree tree/d2/app.snap -quiet -no-progress -e app.snap
        mke2fs -q -t ext4 -b 4096 -O ^has_journal -d tree nested
        mkfs.vfat fat; mcopy -s -i fat tree/d1 tree/large ::
        truncate -s 14M parts
        printf 'start=2048,size=12288\\nstart=14336,size=12288\\n' | sfdisk -q parts
        """
            .formatted(DIRECTORIES, FILES));
  }

  @BeforeEach
  void makeDisks() throws IOException {
    ext4 = read("ext4");
    disks.add(new byte[DATA + 11 * MIB + 512]);
    disks.add(new byte[DATA + 9 * MIB]);
    disks.add(read("parts"));
    writeGroup(STRIPED + LINEAR);
    writeStriped(ext4);
    System.arraycopy(read("nested"), 0, disks.get(0), DATA + 3 * MIB, SIZE);
    System.arraycopy(read("fat"), 0, disks.get(2), MIB, SIZE);
    System.arraycopy(ext4, 0, disks.get(2), 7 * MIB, SIZE);
    Libraries.create(store(), 16 << 10).close();
  }

  private Path store() {
    return directory.resolve("store");
  }

  private static byte[] read(String name) throws IOException {
    return Files.readAllBytes(shared.resolve(name));
  }

  private static String volume(String name, int extents, String stripes) {
    return """
    %s { id = "%s" status = ["READ", "VISIBLE"] segment_count = 1
    segment1 { start_extent = 0 extent_count = %d type = "striped" stripe_size = 32
    stripes = [%s] } }
    """
        .formatted(name, name, extents, stripes);
  }

  /** Writes the label and the metadata of both physical volumes. */
  private void writeGroup(String volumes) {
    byte[] text =
        ascii(
            """
            vg { id = "group" seqno = 1 extent_size = 2048
            physical_volumes {
            pv0 { id = "000000-0000-0000-0000-0000-0000-000000" pe_start = 128 pe_count = 11 }
            pv1 { id = "111111-1111-1111-1111-1111-1111-111111" pe_start = 128 pe_count = 9 }
            }
            logical_volumes { %s } }
            """
                .formatted(volumes));
    for (int i = 0; i < 2; i++) {
      byte[] disk = disks.get(i);
      ByteBuffer pv = ByteBuffer.wrap(disk).order(ByteOrder.LITTLE_ENDIAN);
      pv.put(512, ascii("LABELONE")).putLong(520, 1).putInt(532, 32).put(536, ascii("LVM2 001"));
      pv.put(544, ascii(String.valueOf(i).repeat(32))).putLong(576, disk.length).putLong(584, DATA);
      pv.putLong(616, 4096).putLong(624, 16384).putInt(528, VolumeWriter.lvmCrc(disk, 532, 1024));
      pv.put(4100, ascii(" LVM2 x[5A%r0N*>")).putInt(4116, 1).putLong(4120, 4096);
      pv.putLong(4128, 16384).putLong(4136, 512).putLong(4144, text.length).put(4608, text);
      pv.putInt(4152, VolumeWriter.lvmCrc(text, 0, text.length))
          .putInt(4096, VolumeWriter.lvmCrc(disk, 4100, 4608));
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private void writeStriped(byte[] fileSystem) {
    for (int i = 0; i < SIZE / STRIPE; i++) {
      System.arraycopy(fileSystem, i * STRIPE, disks.get(i % 2), DATA + i / 2 * STRIPE, STRIPE);
    }
  }

  /** Runs debugfs commands on {@link #ext4}. */
  private void edit(String commands) throws IOException {
    Files.write(directory.resolve("fs"), ext4);
    Files.writeString(directory.resolve("script"), commands);
    Shell.run(directory, "seq 1 9000 > new; debugfs -w -f script fs > /dev/null 2>&1");
    ext4 = Files.readAllBytes(directory.resolve("fs"));
  }

  private void editAtRandom() throws IOException {
    StringBuilder commands = new StringBuilder();
    for (int i = random.nextInt(5); i >= 0; i--) {
      String parent = "d" + (2 + random.nextInt(DIRECTORIES - 1));
      String file = parent + "/" + (1 + random.nextInt(FILES));
      commands.append(
          switch (random.nextInt(4)) {
            case 0 -> "rm " + file + "\n";
            case 1 -> "cd /%s\nwrite new new%d\ncd /\n".formatted(parent, random.nextInt(9999));
            case 2 -> "zap_block -f large -p 7 " + random.nextInt(80) + "\n";
            default -> "zap_block -f " + file + " -p " + random.nextInt(255) + " 0\n";
          });
    }
    edit(commands.toString());
  }

  private static CheckInRequest request(boolean index) {
    return CheckInRequest.builder("vm").index(index).build();
  }

  private static GivenMachine.Disk given(byte[] disk, GivenMachine.@Nullable Changes changes) {
    return new GivenMachine.Disk(new MemorySource("disk", disk), 512, changes);
  }

  private static CheckInResult checkInFully(Path store, List<byte[]> disks, boolean index)
      throws IOException {
    List<GivenMachine.Disk> given = disks.stream().map(disk -> given(disk, null)).toList();
    try (Library library = Libraries.open(store)) {
      return library.checkIn(
          new GivenMachine(given, List.of(), null), request(index), Progress.none());
    }
  }

  private static ChangedRanges changes(byte[] before, byte[] after) {
    RangeList ranges = new RangeList();
    for (int at = 0; at < after.length; at += 512) {
      if (at >= before.length || !Arrays.equals(before, at, at + 512, after, at, at + 512)) {
        ranges.add(at, at + 512L);
      }
    }
    return ChangedRanges.of(ranges, after.length);
  }

  /** Compares bytes, files and reports with those of a full check-in into an empty store. */
  private void assertMatchesFullCheckIn(CheckInResult result, List<byte[]> expected)
      throws IOException {
    Path referenceStore = Files.createTempDirectory(directory, "reference").resolve("store");
    Libraries.create(referenceStore, 16 << 10).close();
    CheckInResult full = checkInFully(referenceStore, expected, true);
    assertThat(result.understood()).isEqualTo(full.understood());
    assertThat(places(store(), result.id())).isEqualTo(places(referenceStore, full.id()));
    try (Library library = Libraries.open(store())) {
      for (int i = 0; i < expected.size(); i++) {
        try (ByteSource disk = library.openDisk(result.id(), i)) {
          assertThat(Arrays.mismatch(disk.read(0, (int) disk.size()), expected.get(i)))
              .isNegative();
        }
      }
    }
  }

  private static List<Object> places(Path store, String id) throws IOException {
    try (Workspace workspace = new Workspace(store, KeySource.NONE)) {
      Fingerprint manifest = Fingerprint.parse(id);
      ImageManifest image = ImageManifest.get(workspace.objects(), manifest);
      List<Object> places = new ArrayList<>(List.of(image.volumes(), image.inFiles()));
      StoredImage.of(workspace.objects(), manifest)
          .disks()
          .forEach(disk -> places.add(disk.manifest().partitions()));
      return places;
    }
  }

  /** Each round also shuffles the disks, and may pass a disk without its changed ranges. */
  @Test
  void incrementalCheckInMatchesAFullCheckIn() throws IOException {
    List<byte[]> order = new ArrayList<>(disks);
    CheckInResult result = checkInFully(store(), order, true);
    assertThat(result.understood())
        .filteredOn(place -> place.files() > 0)
        .extracting(Understood::place)
        .containsExactlyInAnyOrder(
            "d2/p1", "d2/p2", "vg/striped", "vg/linear", "vg/linear/d2/app.snap");
    for (int round = 0; round < 6; round++) {
      List<byte[]> oldOrder = List.copyOf(order);
      List<byte[]> before = order.stream().map(byte[]::clone).toList();
      editAtRandom();
      if (round % 2 == 0) {
        writeStriped(ext4);
      } else {
        System.arraycopy(ext4, 0, disks.get(2), 7 * MIB, SIZE);
      }
      switch (round) {
        case 1 -> writeGroup(STRIPED + volume("renamed", 6, "\"pv0\", 3"));
        case 2 -> writeGroup(STRIPED + volume("linear", 8, "\"pv0\", 3"));
        case 3 -> {
          System.arraycopy(disks.get(0), DATA + 3 * MIB, disks.get(1), DATA + 3 * MIB, SIZE);
          writeGroup(STRIPED + volume("linear", 6, "\"pv1\", 3"));
        }
        case 4 -> Arrays.fill(disks.get(2), 446, 462, (byte) 0); // deletes the first partition
        case 5 -> writeGroup(STRIPED + volume("linear", 6, "\"pv0\", 3")); // unchanged bytes
        default -> {}
      }
      Collections.shuffle(order, random);
      List<GivenMachine.Disk> given = new ArrayList<>();
      for (byte[] disk : order) {
        int number = oldOrder.indexOf(disk);
        var changes = new GivenMachine.Changes(number, changes(before.get(number), disk));
        given.add(given(disk, round > 0 && random.nextInt(8) == 0 ? null : changes));
      }
      try (Library library = Libraries.open(store())) {
        GivenMachine machine = new GivenMachine(given, List.of(), result.id());
        result = library.checkIn(machine, request(true), Progress.none());
      }
      assertMatchesFullCheckIn(result, order);
    }
  }

  /** The volume group's disks come from one version, and the others from two more. */
  @Test
  void reusesTheListingsOfSeveralBases() throws IOException {
    disks.add(read("nested"));
    String group = checkInFully(store(), disks.subList(0, 2), true).id();
    String partitioned = checkInFully(store(), disks.subList(2, 3), true).id();
    String nested = checkInFully(store(), disks.subList(3, 4), true).id();
    List<String> bases = List.of(group, group, partitioned, nested);
    List<byte[]> before = disks.stream().map(byte[]::clone).toList();
    editAtRandom();
    writeStriped(ext4);
    System.arraycopy(ext4, 0, disks.get(2), 7 * MIB, SIZE);
    disks.set(2, Arrays.copyOf(disks.get(2), 19 * MIB));
    List<Integer> order = List.of(2, 1, 3, 0);
    List<GivenMachine.Disk> given = new ArrayList<>();
    for (int i : order) {
      var ranges = new ChangesToOwnBase(bases.get(i), changes(before.get(i), disks.get(i)));
      given.add(given(disks.get(i), new GivenMachine.Changes(i == 1 ? 1 : 0, ranges)));
    }
    CheckInResult result;
    try (Library library = Libraries.open(store())) {
      result =
          library.checkIn(new GivenMachine(given, List.of(), null), request(true), Progress.none());
    }
    assertThat(result.fullListings()).noneMatch(each -> each.toString().matches(".*(vg/|p0|p2).*"));
    assertMatchesFullCheckIn(result, order.stream().map(disks::get).toList());
  }

  private void commit(String base, byte[] before, byte[] after) throws IOException {
    CheckInResult result;
    try (Library library = Libraries.open(store())) {
      ByteSource disk = new MemorySource("disk", after);
      ChangedDisk changed = new ChangedDisk(disk, base, 0, changes(before, after));
      result = library.checkIn(changed, request(true), Progress.none());
    }
    assertMatchesFullCheckIn(result, List.of(after));
  }

  @Test
  void listsAllFilesIfTheBaseIsNotIndexed() throws IOException {
    byte[] disk = disks.get(2);
    commit(checkInFully(store(), List.of(disk), false).id(), disk, disk);
  }

  @Test
  void handlesResizedDisks() throws IOException {
    byte[] before = disks.get(2);
    String base = checkInFully(store(), List.of(before), true).id();
    for (int size : List.of(12 * MIB, 13 * MIB + 512, 21 * MIB)) {
      commit(base, before, Arrays.copyOf(before, size));
    }
  }

  /** Unchanged disks come only from the store, so gc must either keep them or fail the check-in. */
  @Test
  void concurrentGcOfTheBaseLeavesNoIncompleteVersion() throws IOException {
    String base = checkInFully(store(), disks, true).id();
    List<GivenMachine.Disk> given = new ArrayList<>();
    for (byte[] disk : disks) {
      given.add(given(disk, new GivenMachine.Changes(given.size(), changes(disk, disk))));
    }
    try (Library library = Libraries.open(store());
        Library other = Libraries.open(store())) {
      var gc = new CheckInBesideGcTest.ConcurrentGc(other, "vm");
      GivenMachine machine = new GivenMachine(given, List.of(), base);
      CheckInResult result = library.checkIn(machine, request(true), gc);
      assertMatchesFullCheckIn(result, disks);
      assertThat(result.fullListings())
          .map(FullListing::reason)
          .containsOnly(Reason.BASE_UNREADABLE);
      assertThat(gc.runs()).as("attempts to check in").isEqualTo(2);
      assertThat(library.verify(VerifyRequest.full(), Progress.none()).damaged()).isEmpty();
    }
  }

  /** Plans the disks in reverse order, as changes to a base that has the disks {@code before}. */
  private ImagePlan plan(String base, List<byte[]> before) throws IOException {
    List<GivenMachine.Disk> given = new ArrayList<>();
    for (int i = disks.size() - 1; i >= 0; i--) {
      byte[] disk = disks.get(i);
      given.add(given(disk, new GivenMachine.Changes(i, changes(before.get(i), disk))));
    }
    return planChanges(base, given);
  }

  private ImagePlan planChanges(String base, List<GivenMachine.Disk> given) throws IOException {
    try (Workspace workspace = new Workspace(store(), KeySource.NONE)) {
      List<ByteSource> sources = given.stream().map(GivenMachine.Disk::bytes).toList();
      Planner planner = new Planner(sources, PlanOptions.exact());
      planner.survey();
      return planner.plan(
          new ChangedBase(workspace, Fingerprint.parse(base), given, null)
              .reuseFinder(new FailedListings(workspace, 1, Instant.EPOCH)));
    }
  }

  /** A dirty bitmap marks whole clusters, which here also contain fifteen unchanged files. */
  @Test
  void neighborsOfAChangedFileAreNotListedInALargeFileSystem() throws IOException {
    Shell.run(
        directory,
        """
        mkdir many; (cd many; seq 10000 11999 | split -l 1 -a 3)
        mke2fs -q -t ext4 -b 4096 -N 2100 -O ^has_journal -d many large 12M
        """);
    byte[] disk = Files.readAllBytes(directory.resolve("large"));
    String base = checkInFully(store(), List.of(disk), true).id();
    int file = new String(disk, StandardCharsets.ISO_8859_1).indexOf("11000\n");
    disk[file]++;
    RangeList changed = new RangeList();
    changed.add(file, file + 1L);
    var changes = ChangedRanges.of(changed.widened(64 << 10), disk.length);
    List<GivenMachine.Disk> given = List.of(given(disk, new GivenMachine.Changes(0, changes)));

    assertThat(planChanges(base, given).contents().count()).isEqualTo(1);
    try (Library library = Libraries.open(store())) {
      GivenMachine machine = new GivenMachine(given, List.of(), base);
      assertMatchesFullCheckIn(
          library.checkIn(machine, request(true), Progress.none()), List.of(disk));
    }
  }

  @Test
  void onlyChangedFilesAreListed() throws IOException {
    List<byte[]> before = disks.stream().map(byte[]::clone).toList();
    String base = checkInFully(store(), before, true).id();
    ImagePlan unchanged = plan(base, before);
    assertThat(unchanged.contents().count()).isZero();
    assertThat(Objects.requireNonNull(unchanged.remapped()).ranges().bytes()).isZero();

    edit("zap_block -f d7/7 -p 1 0\n");
    writeStriped(ext4);
    assertThat(plan(base, before).contents().count()).isEqualTo(1);
    System.arraycopy(ext4, 0, disks.get(2), 7 * MIB, SIZE);
    assertThat(plan(base, before).contents().count()).isEqualTo(2);
    disks.get(2)[7 * MIB - 1] = 1; // in FAT, which is then listed in full
    assertThat(plan(base, before).contents().count()).isEqualTo(2 + FILES + 1);
  }
}
