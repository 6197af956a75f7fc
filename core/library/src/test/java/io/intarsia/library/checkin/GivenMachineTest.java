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
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several disks as one version, of which only the changes are given. */
@Tag("slow")
class GivenMachineTest {
  private static final CheckInRequest REQUEST =
      new CheckInRequest(null, "vm", null, null, FreeSpace.KEEP, Set.of(), true, List.of(), null);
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

  /** A file system, or data in the first half. No disk ends with a segment or a chunk. */
  private byte[] newDisk(boolean hasFiles) throws IOException {
    byte[] data = hasFiles ? Files.readAllBytes(shared.resolve("ext4")) : noise(3 << 20);
    return Arrays.copyOf(data, (hasFiles ? 9 << 20 : 6 << 20) + 512 * (1 + random.nextInt(99)));
  }

  private byte[] noise(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static Disk whole(byte[] disk) {
    return new Disk(new MemorySource("disk", disk), 4096, null);
  }

  /** Changes a disk. What is given of it has noise everywhere else. */
  private Disk change(byte[] disk, int number) throws IOException {
    RangeCollector gathered = new RangeCollector();
    for (int i = random.nextInt(12); i > 0; i--) {
      int length = 1 + random.nextInt(1 << random.nextInt(18));
      int at =
          Math.clamp(
              random.nextInt(disk.length * 3 / 2) - disk.length / 4, 0, disk.length - length);
      System.arraycopy(
          random.nextBoolean() ? noise(length) : new byte[length], 0, disk, at, length);
      gathered.add(at, at + (long) length);
    }
    RangeList ranges = gathered.list();
    byte[] given = noise(disk.length);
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

  private static void assertHas(Library library, List<byte[]> disks) throws IOException {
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
  void changedDisksComeBack(int count) throws IOException {
    List<byte[]> disks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      disks.add(newDisk(i != 1));
    }
    try (Library library = Libraries.create(store, 16 << 10)) {
      String base = checkIn(library, disks.stream().map(each -> whole(each)).toList(), null).id();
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
          given.add(number < 0 || random.nextInt(5) == 0 ? whole(disk) : changed);
        }
        base = checkIn(library, given, base).id();
        assertHas(library, disks);
      }
    }
  }

  /** The packs with the data are unreadable: they are not needed until a block is found in them. */
  @Test
  void unchangedDataIsNotReadAndDamageIsAnError() throws IOException {
    byte[] first = new byte[(1 << 20) + 512];
    byte[] second = new byte[40 << 20];
    System.arraycopy(noise(8 << 20), 0, second, 16 << 20, 8 << 20);
    String base;
    try (Library library = Libraries.create(store, 16 << 10)) {
      base = checkIn(library, List.of(whole(first), whole(second)), null).id();
    }
    damageLargestPack();
    try (Library library = Libraries.open(store)) {
      checkIn(library, List.of(whole(first), withChange(second, 8 << 20)), base);
      List<Disk> inDamage = List.of(whole(first), withChange(second, 20 << 20));
      assertThatThrownBy(() -> checkIn(library, inDamage, base)).hasMessageContaining("damaged");
      List<Disk> elsewhere = List.of(whole(first), withChange(second, 8 << 20));
      assertThatThrownBy(() -> checkIn(library, elsewhere, base)).hasMessageContaining("damaged");
      assertThat(library.versions("vm")).hasSize(2).allMatch(version -> version.lost() > 0);
    }
  }

  private static Disk withChange(byte[] disk, int at) {
    RangeList range = new RangeList();
    range.add(at, at + 4096L);
    return new Disk(
        whole(disk).bytes(), 4096, new Changes(1, ChangedRanges.of(range, disk.length)));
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
  void wrongMachinesAreRefused() throws IOException {
    List<Disk> one = List.of(whole(noise(4096)));
    try (Library library = Libraries.create(store, 16 << 10)) {
      String base = checkIn(library, List.of(one.getFirst(), one.getFirst()), null).id();
      List<Disk> larger = List.of(withChange(noise(8192), 0));
      for (GivenMachine wrong :
          List.of(
              new GivenMachine(List.of(), FILES, null),
              new GivenMachine(larger, FILES, base),
              new GivenMachine(larger, FILES, null),
              new GivenMachine(larger, FILES, "no id"),
              new GivenMachine(List.of(change(noise(1 << 18), -1)), FILES, base),
              new GivenMachine(List.of(new Disk(one.getFirst().bytes(), 513, null)), FILES, null),
              new GivenMachine(one, List.of(FILES.getFirst(), FILES.getFirst()), null),
              new GivenMachine(one, List.of(new Attachment("../up", new byte[1])), null),
              new GivenMachine(one, List.of(new Attachment("big", new byte[2 << 20])), null))) {
        assertThatThrownBy(() -> library.checkIn(wrong, REQUEST, Progress.none()))
            .isInstanceOf(LibraryException.class);
      }
    }
  }
}
