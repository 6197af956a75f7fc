package io.intarsia.library.checkin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.unchanged.FailedListings;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** File systems under stacked containers are read correctly or reported, and never damaged. */
@Tag("slow")
class StackedVolumesTest {
  private static final int ROUNDS = Boolean.getBoolean("intarsia.long") ? 1500 : 50;
  private static final int FILES = 12;

  /** Fills the free space, and is the only value that may be dropped. */
  private static final byte JUNK = (byte) 0xEE;

  private static final List<byte[]> CONTENTS = new ArrayList<>();
  private static final List<byte[]> FILE_SYSTEMS = new ArrayList<>();

  @TempDir private static Path shared;
  @TempDir private Path directory;
  private Library library;

  @BeforeAll
  static void makeFileSystems() throws IOException {
    Random random = Seeded.fixed();
    Files.createDirectory(shared.resolve("tree"));
    for (int i = 0; i < FILES; i++) {
      byte[] file = Seeded.bytes(random, 1000 + random.nextInt(70_000));
      for (int at = 0; at + 8 <= file.length; at += 512) {
        System.arraycopy(RandomStack.CURRENT.getBytes(ISO_8859_1), 0, file, at, 8);
      }
      CONTENTS.add(file);
      Files.write(shared.resolve("tree/" + i), file);
    }
    byte[] junk = new byte[1 << 20];
    Arrays.fill(junk, JUNK);
    List<String> names = List.of("ext4", "ext2", "fat");
    for (String name : names) {
      Files.write(shared.resolve(name), junk);
    }
    Shell.run(
        shared,
        """
        mke2fs -q -t ext4 -b 4096 -O ^has_journal -E nodiscard,lazy_itable_init=0 -d tree ext4
        mke2fs -q -t ext2 -b 1024 -E nodiscard -d tree ext2
        mkfs.vfat fat; mcopy -i fat tree/* ::
        """);
    for (String name : names) {
      FILE_SYSTEMS.add(Files.readAllBytes(shared.resolve(name)));
    }
  }

  @BeforeEach
  void createStore() throws IOException {
    library = Libraries.create(directory.resolve("store"), 16 << 10);
  }

  @AfterEach
  void closeStore() throws IOException {
    library.close();
  }

  private static CheckInRequest request(FreeSpace freeSpace, boolean index) {
    return CheckInRequest.builder("vm").freeSpace(freeSpace).index(index).build();
  }

  private CheckInResult checkIn(List<byte[]> disks, CheckInRequest request) throws IOException {
    List<GivenMachine.Disk> given =
        disks.stream()
            .map(disk -> new GivenMachine.Disk(new MemorySource("disk", disk), 512, null))
            .toList();
    return library.checkIn(new GivenMachine(given, List.of(), null), request, Progress.none());
  }

  private CheckInResult checkIn(List<byte[]> disks, FreeSpace freeSpace) throws IOException {
    return checkIn(disks, request(freeSpace, true));
  }

  private static List<GivenMachine.Disk> changed(List<byte[]> before, List<byte[]> after) {
    List<GivenMachine.Disk> given = new ArrayList<>();
    for (byte[] disk : after) {
      RangeList ranges = new RangeList();
      for (int at = 0; at < disk.length; at += 512) {
        if (!Arrays.equals(before.get(given.size()), at, at + 512, disk, at, at + 512)) {
          ranges.add(at, at + 512L);
        }
      }
      var changes = new GivenMachine.Changes(given.size(), ChangedRanges.of(ranges, disk.length));
      given.add(new GivenMachine.Disk(new MemorySource("disk", disk), 512, changes));
    }
    return given;
  }

  private CheckInResult checkInChanges(CheckInResult base, List<byte[]> before, List<byte[]> after)
      throws IOException {
    return library.checkIn(
        new GivenMachine(changed(before, after), List.of(), base.id()),
        request(FreeSpace.KEEP, true),
        Progress.none());
  }

  /** Returns how many bytes were dropped; any other difference is a failure. */
  private long compareDisks(CheckInResult result, List<byte[]> disks) throws IOException {
    long dropped = 0;
    for (int i = 0; i < disks.size(); i++) {
      byte[] expected = disks.get(i);
      try (ByteSource disk = library.openDisk(result.id(), i)) {
        byte[] stored = disk.read(0, expected.length);
        for (int at = 0; at < expected.length; at++) {
          if (stored[at] != expected[at] && (stored[at] != 0 || expected[at] != JUNK)) {
            throw new AssertionError("byte " + at + " of disk " + i + " has changed");
          }
          dropped += stored[at] == expected[at] ? 0 : 1;
        }
      }
    }
    return dropped;
  }

  private void assertFiles(CheckInResult result, List<byte[]> contents) throws IOException {
    List<Understood> read =
        result.understood().stream().filter(place -> place.files() > 0).toList();
    assertThat(read).as("%s", result.understood()).hasSize(1);
    for (int i = 0; i < FILES; i++) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      library.cat(
          PathReference.parse(
              "vm@%d:%s:/%d".formatted(result.version(), read.getFirst().place(), i)),
          out);
      assertThat(Arrays.mismatch(out.toByteArray(), contents.get(i))).isNegative();
    }
  }

  /** Changes a few bytes of one file, in the file or in a file system that holds it. */
  private static byte[] edited(byte[] bytes) {
    String old = new String(CONTENTS.get(3), 8, 16, ISO_8859_1);
    return new String(bytes, ISO_8859_1).replace(old, "sixteen letters!").getBytes(ISO_8859_1);
  }

  private static List<byte[]> editedContents() {
    return CONTENTS.stream().map(StackedVolumesTest::edited).toList();
  }

  @Test
  void readsOrReportsRandomStacksAndDropsOnlyFreeSpace() throws IOException {
    Random random = Seeded.random();
    for (int round = 0; round < ROUNDS; round++) {
      long seed = random.nextLong();
      byte[] fileSystem = FILE_SYSTEMS.get(random.nextInt(FILE_SYSTEMS.size()));
      RandomStack stack = new RandomStack(seed, fileSystem);
      try {
        assertStackRoundTrips(stack, new RandomStack(seed, edited(fileSystem)));
      } catch (AssertionError | IOException | RuntimeException e) {
        throw new AssertionError("round " + round + ": " + stack, e);
      }
    }
  }

  private void assertStackRoundTrips(RandomStack stack, RandomStack next) throws IOException {
    CheckInResult full = checkIn(stack.disks, FreeSpace.KEEP);
    CheckInResult incremental = checkInChanges(full, stack.disks, next.disks);
    assertThat(compareDisks(full, stack.disks) + compareDisks(incremental, next.disks)).isZero();
    assertThat(incremental.understood())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("problem")
        .isEqualTo(full.understood());
    long dropped = compareDisks(checkIn(stack.disks, FreeSpace.DROP), stack.disks);
    assertThat(dropped == 0).as("nothing is dropped").isEqualTo(stack.isShared);
    if (stack.isReadable) {
      assertFiles(full, CONTENTS);
      assertFiles(incremental, editedContents());
    } else {
      assertThat(full.understood())
          .allMatch(place -> place.files() == 0)
          .anyMatch(place -> place.problem() != null && place.filesystem() != null);
    }
  }

  private static List<byte[]> mirrorOfMirrors(byte[] data) {
    VolumeWriter writer = new VolumeWriter(new Random(1));
    return writer.raid1(List.of(data, data), false).stream()
        .flatMap(image -> writer.md(1, List.of(image, image), false).stream())
        .toList();
  }

  @Test
  void storesTheCopiesOfAMirrorOnce() throws IOException {
    byte[] ext4 = FILE_SYSTEMS.getFirst();
    CheckInResult first = checkIn(mirrorOfMirrors(ext4), FreeSpace.KEEP);
    assertThat(first.storedBytes()).isLessThan(first.newFileBytes() * 5 / 4);

    CheckInResult second =
        checkInChanges(first, mirrorOfMirrors(ext4), mirrorOfMirrors(edited(ext4)));
    assertThat(second.newFileBytes()).isPositive();
    assertThat(second.newSkeletonBytes()).isZero();
  }

  @Test
  void prefersTheFirstDiskIfVolumeGroupsHaveOneName() throws IOException {
    Shell.run(
        directory,
        """
        mkdir -p t/etc; touch t/etc/os-release; echo /dev/mapper/vg0-lv / ext2 >t/etc/fstab
        mke2fs -q -d t root 1m
        """);
    byte[] root = Files.readAllBytes(directory.resolve("root"));
    VolumeWriter writer = new VolumeWriter(new Random(1)).withOneGroupName();
    List<byte[]> disks = List.of(writer.origin(root).getFirst(), writer.origin(root).getFirst());
    for (List<byte[]> order : List.of(disks, disks.reversed())) {
      checkIn(order, FreeSpace.KEEP);
      assertThat(library.show(ImageReference.parse("vm")).disks().getFirst().partitions())
          .anyMatch(place -> place.root() && place.name().equals("vg0/lv"));
    }
  }

  /** As after a rollback to a snapshot: no chunk of the pool changes. */
  @Test
  void listsOnlyTheFilesWhoseThinChunksHaveMoved() throws IOException {
    byte[] ext4 = FILE_SYSTEMS.getFirst();
    List<byte[]> states = List.of(ext4, edited(ext4));
    List<byte[]> before = new VolumeWriter(new Random(1)).thin(states, 0);
    List<byte[]> after = new VolumeWriter(new Random(1)).thin(states, 1);
    CheckInResult base = checkIn(before, FreeSpace.KEEP);
    assertFiles(checkInChanges(base, before, after), editedContents());

    after = new VolumeWriter(new Random(1)).thin(List.of(edited(ext4), edited(ext4)), 0);
    try (Workspace workspace = new Workspace(library.directory(), KeySource.NONE)) {
      Planner planner =
          new Planner(List.of(new MemorySource("disk", after.getFirst())), PlanOptions.exact());
      planner.survey();
      var reuse =
          new ChangedBase(workspace, Fingerprint.parse(base.id()), changed(before, after), null)
              .reuseFinder(new FailedListings(workspace, 1, Instant.EPOCH));
      assertThat(planner.plan(reuse).contents().count()).isEqualTo(1);
    }
  }

  @Test
  void reindexingFindsTheVolumes() throws IOException {
    VolumeWriter writer = new VolumeWriter(new Random(1));
    byte[] pool = writer.thin(List.of(FILE_SYSTEMS.getFirst()), 0).getFirst();
    List<byte[]> disks = writer.md(1, List.of(pool, pool), false);
    checkIn(disks, request(FreeSpace.KEEP, false));
    CheckInResult result = library.reindex(ImageReference.parse("vm"), Progress.none());
    assertFiles(result, CONTENTS);
    assertThat(compareDisks(result, disks)).isZero();
  }

  @Test
  void keepsFreeSpaceWhereOwnershipIsInDoubt() throws IOException {
    byte[] ext4 = FILE_SYSTEMS.getFirst();
    byte[] zfs = ext4.clone();
    System.arraycopy(
        new byte[] {0x0C, (byte) 0xB1, (byte) 0xBA, 0, 0, 0, 0, 0}, 0, zfs, 200 << 10, 8);
    byte[] btrfs = ext4.clone();
    System.arraycopy("_BHRfS_M".getBytes(ISO_8859_1), 0, btrfs, 65600, 8);
    for (byte[] disk : List.of(VolumeWriter.table(0xFD, ext4), zfs, btrfs)) {
      CheckInResult result = checkIn(List.of(disk), FreeSpace.DROP);
      assertThat(result.droppedBytes()).isZero();
      assertThat(result.understood().getFirst().problem())
          .matches(
              "free space kept: (the partition's|it also|it has the signatures of btrfs and ext).*");
    }
  }
}
