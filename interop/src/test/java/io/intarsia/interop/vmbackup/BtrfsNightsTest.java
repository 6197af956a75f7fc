package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.checkin.Understood;
import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.checkin.plan.JunkSearch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Full and incremental listings of btrfs file systems with snapshots, which the kernel writes. */
@Tag("root")
class BtrfsNightsTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);

  /** Every four nights have a rollback, a balance, and a night with only an overwrite in place. */
  private static final int NIGHTS = Boolean.getBoolean("intarsia.long") ? 12 : 4;

  @TempDir Path directory = Path.of("");
  private Path image = Path.of("");
  private Path store = Path.of("");

  @BeforeEach
  void createStore() throws IOException {
    Kernel.required();
    image = directory.resolve("image");
    store = directory.resolve("store");
    Stored.create(store);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"-n 4096 -m single | compress=zstd:1", "-m dup -O ^no-holes | compress=no"})
  void incrementalListingEqualsFullListingAndKernel(String make, String mount) throws IOException {
    System.out.println("-Dintarsia.seed=" + SEED);
    Random random = new Random(SEED);
    Path script = directory.resolve("snapshots.py");
    try (InputStream text = BtrfsNightsTest.class.getResourceAsStream("snapshots.py")) {
      Files.copy(Objects.requireNonNull(text), script);
    }
    Path reference = directory.resolve("reference");
    Stored.create(reference);
    Tool.script(directory, "truncate -s 512M image; mkfs.btrfs -q " + make + " image");
    String base = null;
    for (int night = 0; night <= NIGHTS; night++) {
      String day = "python3 %s . '%s %s' %s".formatted(script, SEED, mount, night);
      Path before = change(mount, day);
      CheckInResult stored =
          base == null
              ? Stored.checkIn(store, image, "image")
              : checkInChanges(before, base, random);
      if (base != null) {
        CheckInResult full = Stored.checkIn(reference, image, "image");
        assertThat(stored.fullListings()).as(day).isEmpty();
        assertThat(ChangedDisksTest.trees(store, stored.id()))
            .as(day)
            .isEqualTo(ChangedDisksTest.trees(reference, full.id()));
        assertThat(stored.understood()).as(day).isEqualTo(full.understood());
      }
      assertEqualsKernel(stored, day);
      Stored.checkOut(store, "image", directory.resolve("out"));
      Tool.script(directory, "qemu-img compare -q -f raw -F raw image out; rm out");
      base = stored.id();
    }
    Stored.assertSound(store);
  }

  /** The two states have tree blocks with equal addresses and generations, but other items. */
  @Test
  void stateThatDoesNotDescendFromTheBaseIsListedInFull() throws IOException {
    Tool.script(directory, "truncate -s 32M image; mkfs.btrfs -q -M image");
    Path common = Files.move(change("rw", "echo one >first"), directory.resolve("common"));
    String base = Stored.checkIn(store, image, "image").id();
    Path sibling = Files.move(image, directory.resolve("sibling"));
    Files.move(common, image);
    change("rw", "echo two >other");
    CheckInResult stored = checkInChanges(sibling, base, new Random(SEED));
    assertThat(stored.fullListings()).hasSize(1);
    assertEqualsKernel(stored, "sibling");
  }

  /** Counted once for each snapshot, the database would be 24 times as large as the disk. */
  @ParameterizedTest
  @CsvSource({"compress=no", "compress-force=zstd:1"})
  void snapshotsOfAChangingFileKeepAllFiles(String mount) throws IOException {
    Tool.script(directory, "truncate -s 32M image; mkfs.btrfs -q -M image");
    change(
        mount,
        """
        btrfs -q subvolume create live; seq 1100000 >live/database
        for day in $(seq 100); do
          btrfs -q subvolume snapshot -r live day-$day
          echo day $day | dd of=live/database bs=70000 seek=$((day - 1)) conv=notrunc status=none
        done
        """);
    Understood found = Stored.assertRoundTrip(store, image, "image").understood().getFirst();
    assertThat(found.problem()).isNull();
    assertThat(found.files()).isEqualTo(101);
    Kernel.mounted(
        image,
        "ro,loop",
        point -> {
          for (String path : List.of("live/database", "day-1/database", "day-50/database")) {
            assertThat(Stored.sha256(store, "image:/" + path))
                .as(path)
                .isEqualTo(Tool.sha256(point.resolve(path)));
          }
        });
  }

  /** The changed directories have more entries than a disk of this size is allowed. */
  @Test
  void oldestSnapshotsAreLeftOutAtALimit() throws IOException {
    Tool.script(directory, "truncate -s 16M image; mkfs.btrfs -q -M image");
    change(
        "noatime",
        """
        btrfs -q subvolume create live; (cd live; seq 6000 | xargs touch; sync -f .)
        for day in $(seq 180); do btrfs -q subvolume snapshot -r live day-$day; echo $day >live/1; done
        """);
    Understood found = Stored.assertRoundTrip(store, image, "image").understood().getFirst();
    assertThat(found.problem()).contains("6 snapshots are listed as empty");
    assertThat(found.files()).isEqualTo(175 * 6000);
    Cli cli = Cli.at(store);
    assertThat(Entry.ofListing(cli.json("ls", "-R", "image:/live", "--allow-incomplete=p0")))
        .containsKey("/live/6000");
    assertThat(Entry.ofListing(cli.json("ls", "-R", "image:/day-7", "--allow-incomplete=p0")))
        .containsKey("/day-7/6000");
    assertThat(Entry.ofListing(cli.json("ls", "-R", "image:/day-6", "--allow-incomplete=p0")))
        .doesNotContainKey("/day-6/1");
  }

  /** Incremental backups search by name, so they miss the copy. Both files are inode 257. */
  @Test
  void swapFileIsKeptWhileItHasAReflinkCopy() throws IOException {
    Tool.script(directory, "truncate -s 32M image; mkfs.btrfs -q -M image");
    change(
        "rw",
        """
        touch swapfile; chattr +C swapfile; fallocate -l 1M swapfile
        seq 50000 | dd of=swapfile conv=notrunc status=none; mkswap -q swapfile
        """);
    assertThat(droppableSwapBytes()).isEqualTo((1 << 20) - 4096);
    change("rw", "btrfs -q subvolume create home; chattr +C home; cp --reflink swapfile home/copy");
    assertThat(droppableSwapBytes()).isZero();
    change("rw", "rm home/copy");
    assertThat(droppableSwapBytes()).isEqualTo((1 << 20) - 4096);
  }

  private long droppableSwapBytes() throws IOException {
    try (ByteSource disk = FileSource.open(image)) {
      return JunkSearch.byName(List.of(disk), Set.of(Junk.SWAP), Set.of())
          .ranges()
          .getFirst()
          .bytes();
    }
  }

  /** Runs a script in the top level, and returns a copy of the image from before. */
  private Path change(String mount, String script) {
    Path before = directory.resolve("before");
    Tool.run("cp", "--sparse=always", image, before);
    Kernel.mounted(image, "loop,subvolid=5," + mount, point -> Tool.script(point, script));
    return before;
  }

  private CheckInResult checkInChanges(Path before, String base, Random random) throws IOException {
    FileChanges changes = FileChanges.between(before, image, 4096 << random.nextInt(5), random);
    return ChangedDisksTest.checkIn(store, image, base, changes, FreeSpace.KEEP);
  }

  private void assertEqualsKernel(CheckInResult stored, String when) {
    assertThat(stored.understood().getFirst().problem()).as(when).isNull();
    Map<String, Entry> listed = Stored.listing(store, "image:p0:");
    Kernel.mounted(
        image,
        "ro,loop,subvolid=5",
        point -> {
          Map<String, Entry> expected = Kernel.list(point);
          // The kernel gives the placeholders of subvolumes the current time.
          for (String path :
              Tool.run("find", point, "-printf", "%i /%P\\n").text().lines().toList()) {
            if (path.startsWith("2 ")) {
              assertThat(listed.remove(path.substring(2))).as(path).isNotNull();
              expected.remove(path.substring(2));
            }
          }
          assertThat(Entry.differences(listed, expected)).as(when).isEmpty();
        });
  }
}
