package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.GivenMachine.Changes;
import io.intarsia.library.checkin.GivenMachine.Disk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incremental check-ins of several disks as one version. */
@Tag("slow")
class GivenMachineTest {
  private static final CheckInRequest REQUEST = CheckInRequest.builder("vm").build();
  private static final List<Attachment> FILES =
      List.of(new Attachment("domain.xml", "<domain/>".getBytes(StandardCharsets.UTF_8)));

  @TempDir private static Path shared;
  @TempDir private Path store;
  private final Random random = Seeded.fixed();

  @BeforeAll
  static void makeFileSystem() throws IOException {
    Shell.run(
        shared,
        """
        mkdir tree; for i in $(seq 1 100); do seq $i 2000 > tree/$i; done
        seq 1 400000 > tree/large; truncate -s 9M ext4; mke2fs -q -t ext4 -d tree ext4
        """);
  }

  /**
   * Returns a file system, or a disk with data in its first half. The size is not aligned to a
   * segment or a chunk.
   */
  private byte[] newDisk(boolean hasFiles) throws IOException {
    byte[] data = hasFiles ? Files.readAllBytes(shared.resolve("ext4")) : randomBytes(3 << 20);
    return Arrays.copyOf(data, (hasFiles ? 9 << 20 : 6 << 20) + 512 * (1 + random.nextInt(99)));
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static Disk fullDisk(byte[] disk) {
    return new Disk(new MemorySource("disk", disk), 4096, null);
  }

  /** Modifies a disk. The returned source has random bytes outside the changed ranges. */
  private Disk change(byte[] disk, int number) throws IOException {
    RangeCollector collector = new RangeCollector();
    for (int i = random.nextInt(12); i > 0; i--) {
      int length = 1 + random.nextInt(1 << random.nextInt(18));
      int at =
          Math.clamp(
              random.nextInt(disk.length * 3 / 2) - disk.length / 4, 0, disk.length - length);
      System.arraycopy(
          random.nextBoolean() ? randomBytes(length) : new byte[length], 0, disk, at, length);
      collector.add(at, at + (long) length);
    }
    RangeList ranges = collector.list();
    byte[] given = randomBytes(disk.length);
    ranges.visit(
        0,
        disk.length,
        (from, to) -> System.arraycopy(disk, (int) from, given, (int) from, (int) (to - from)));
    Changes changes = new Changes(number, ChangedRanges.of(ranges, disk.length));
    return new Disk(new MemorySource("disk", given), 4096, changes);
  }

  private static CheckInResult checkIn(Library library, List<Disk> disks, @Nullable String base)
      throws IOException {
    return library.checkIn(new GivenMachine(disks, FILES, base), REQUEST, Progress.none());
  }

  private static void assertStored(Library library, List<byte[]> disks) throws IOException {
    ImageReference vm = ImageReference.parse("vm");
    assertThat(library.show(vm).disks())
        .hasSize(disks.size())
        .allSatisfy(disk -> assertThat(disk.sectorBytes()).isEqualTo(4096));
    for (int i = 0; i < disks.size(); i++) {
      try (ByteSource disk = library.openDisk(vm, i)) {
        assertThat(Arrays.mismatch(disk.read(0, (int) disk.size()), disks.get(i))).isNegative();
      }
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    library.cat(PathReference.parse("vm:attachments:/domain.xml"), file);
    assertThat(file.toByteArray()).isEqualTo(FILES.getFirst().bytes());
  }

  /** In the last rounds the disks are shuffled, one is added, and then one is removed. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void changedDisksRoundTrip(int count) throws IOException {
    List<byte[]> disks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      disks.add(newDisk(i != 1));
    }
    try (Library library = Libraries.create(store, 16 << 10)) {
      String base =
          checkIn(library, disks.stream().map(each -> fullDisk(each)).toList(), null).id();
      int rounds = Boolean.getBoolean("intarsia.long") ? 6 : 3;
      for (int round = 0; round < rounds; round++) {
        List<byte[]> before = List.copyOf(disks);
        if (round >= rounds - 2) {
          disks.add(newDisk(false));
          Collections.shuffle(disks, random);
          disks.subList(0, round == rounds - 1 ? 2 : 0).clear();
        }
        List<Disk> given = new ArrayList<>();
        for (byte[] disk : disks) {
          int number = before.indexOf(disk);
          Disk changed = change(disk, number);
          given.add(number < 0 || random.nextInt(5) == 0 ? fullDisk(disk) : changed);
        }
        base = checkIn(library, given, base).id();
        assertStored(library, disks);
      }
    }
  }

  /** The first two disks have grown, and one disk has no base. */
  @Test
  void eachDiskMayHaveItsOwnBase() throws IOException {
    List<byte[]> disks = new ArrayList<>();
    List<Disk> given = new ArrayList<>();
    try (Library library = Libraries.create(store, 16 << 10)) {
      for (int i = 0; i < 4; i++) {
        byte[] old = newDisk(i >= 2);
        String base =
            checkIn(library, List.of(fullDisk(randomBytes(512)), fullDisk(old)), null).id();
        byte[] disk = Arrays.copyOf(old, old.length + (i < 2 ? 5 << 20 : 0));
        System.arraycopy(randomBytes(512), 0, disk, disk.length - 512, 512);
        RangeList tail = RangeList.of(old.length - 512L, disk.length);
        Changes changes =
            new Changes(1, new ChangesToOwnBase(base, ChangedRanges.of(tail, disk.length)));
        byte[] onlyTail = randomBytes(disk.length);
        System.arraycopy(disk, old.length - 512, onlyTail, old.length - 512, (int) tail.bytes());
        disks.add(disk);
        given.add(new Disk(new MemorySource("disk", onlyTail), 4096, changes));
      }
      disks.add(1, newDisk(false));
      given.add(1, fullDisk(disks.get(1)));

      assertThat(checkIn(library, given, null).fullListings()).isEmpty();

      assertStored(library, disks);
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      library.cat(PathReference.parse("vm:d3/p0:/large"), file);
      assertThat(file.toByteArray()).isEqualTo(Files.readAllBytes(shared.resolve("tree/large")));
    }
  }

  /** The data packs are corrupt, which goes unnoticed until a block has to be read from them. */
  @Test
  void unchangedDataIsNotReadAndDamageIsAnError() throws IOException {
    byte[] first = new byte[(1 << 20) + 512];
    byte[] second = new byte[40 << 20];
    System.arraycopy(randomBytes(8 << 20), 0, second, 16 << 20, 8 << 20);
    String base;
    try (Library library = Libraries.create(store, 16 << 10)) {
      base = checkIn(library, List.of(fullDisk(first), fullDisk(second)), null).id();
    }
    damageLargestPack();
    try (Library library = Libraries.open(store)) {
      checkIn(library, List.of(fullDisk(first), withChange(second, 8 << 20)), base);
      List<Disk> inDamage = List.of(fullDisk(first), withChange(second, 20 << 20));
      assertThatThrownBy(() -> checkIn(library, inDamage, base)).hasMessageContaining("damaged");
      List<Disk> elsewhere = List.of(fullDisk(first), withChange(second, 8 << 20));
      assertThatThrownBy(() -> checkIn(library, elsewhere, base)).hasMessageContaining("damaged");
      assertThat(library.versions("vm")).hasSize(2).allMatch(version -> version.lost() > 0);
    }
  }

  private static Disk withChange(byte[] disk, int at) {
    RangeList range = new RangeList();
    range.add(at, at + 4096L);
    return new Disk(
        fullDisk(disk).bytes(), 4096, new Changes(1, ChangedRanges.of(range, disk.length)));
  }

  private void damageLargestPack() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      Path pack = files.filter(file -> file.toFile().length() > 8 << 20).findAny().orElseThrow();
      byte[] bytes = Files.readAllBytes(pack);
      Arrays.fill(bytes, 4096, 8 << 20, (byte) 0);
      Files.write(pack, bytes);
    }
  }

  @Test
  void rejectsInvalidMachines() throws IOException {
    List<Disk> one = List.of(fullDisk(randomBytes(4096)));
    try (Library library = Libraries.create(store, 16 << 10)) {
      String base = checkIn(library, List.of(one.getFirst(), one.getFirst()), null).id();
      List<Disk> larger = List.of(withChange(randomBytes(8192), 0));
      for (GivenMachine invalid :
          List.of(
              new GivenMachine(List.of(), FILES, null),
              new GivenMachine(larger, FILES, base),
              new GivenMachine(larger, FILES, null),
              new GivenMachine(larger, FILES, "no id"),
              new GivenMachine(List.of(change(randomBytes(1 << 18), -1)), FILES, base),
              new GivenMachine(List.of(new Disk(one.getFirst().bytes(), 513, null)), FILES, null),
              new GivenMachine(one, List.of(FILES.getFirst(), FILES.getFirst()), null),
              new GivenMachine(one, List.of(new Attachment("../up", new byte[1])), null),
              new GivenMachine(one, List.of(new Attachment("big", new byte[2 << 20])), null))) {
        assertThatThrownBy(() -> library.checkIn(invalid, REQUEST, Progress.none()))
            .isInstanceOf(LibraryException.class);
      }
    }
  }
}
