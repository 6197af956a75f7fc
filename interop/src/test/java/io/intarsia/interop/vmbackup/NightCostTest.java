package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A night costs what has changed. Each kind of guest gets the same change, once with N and once
 * with 10 N unchanged files, snapshots or snaps. No count of the work may more than double.
 *
 * <p>There are two exceptions. With {@link State#IN_JOURNAL}, both versions replay the journal,
 * whose size the file system's own tools report. An additional snapshot has its files counted in
 * the stored listing, once.
 */
@Tag("root")
class NightCostTest {
  private static final int BLOCK = 4096;
  private static final int FILES = 600;
  private static final int FRAME = StoreOptions.DEFAULT.frameSize();

  /** Two readers load the manifests from up to three frames, and the new manifest is read back. */
  private static final int MANIFEST_FRAMES = 7;

  private static final int MAX_ATTEMPTS = 5;

  /**
   * The seed decides where Linux puts directories. Nothing is left to initialize after mounting.
   */
  private static final String EXT4 =
      "mke2fs -q -t ext4 -b 4096 -N 12000 -g 2048 -E"
          + " lazy_itable_init=0,hash_seed=00000000-0000-0000-0000-000000000001";

  private static final String XFS = "mkfs.xfs -q --unsupported -s size=512 -l size=24m";
  private static final String BTRFS = "mkfs.btrfs -q -m single";
  private static final String NTFS = "mkntfs -q -F -Q";

  /** The files that change come first, so that they have the same neighbors at both scales. */
  private static final String FIRST =
      "mkdir logs; seq 9000 >logs/log; seq 2000 >logs/old; sync -f .; ";

  private static final String NIGHT = "echo line >>logs/log; rm logs/old; seq 3000 >logs/new; ";

  /** Empties the journal, and starts a new transaction. */
  private static final String CHECKPOINT =
      "\nmountpoint -q . && xfs_io -r -x -c freeze -c thaw .; echo line >>logs/log";

  private enum State {
    CLEAN,
    /** Both nights find it still mounted, so the second journal continues the first. */
    MOUNTED,
    /** As {@link #MOUNTED}, but the creation of the unchanged files is still in the journal. */
    IN_JOURNAL,
    MARKED_DIRTY
  }

  /**
   * A row of the table. Its scripts run in the mounted file system.
   *
   * @param options of mount, each after a comma
   * @param fill adds the unchanged data. {@code $N} is 1 or 10, and {@code many KIND COUNT} creates
   *     COUNT times as many files with features.py
   * @param night changes in addition to {@link #NIGHT}
   */
  private record Guest(
      String name, String format, String options, State state, String fill, String night) {
    Guest(String name, String format, String fill) {
      this(name, format, "", State.CLEAN, fill, "");
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Guest> guests() {
    String files = "many plain " + FILES + "; ";
    String snaps = files + "many snap 2; ";
    String windows = "many placeholder 500; many stream 5; many efs 50; many compressed 20; ";
    String streams = ",compression,efs_raw,streams_interface=windows";
    String zstd = ",compress=zstd:1";
    // Linux rewrites the references of every snapshot to every leaf of the subvolume. If both were
    // scaled at once, the night's change itself could double.
    String large = snapshots("$N", "1");
    String numerous = snapshots("1", "$N");
    String append = "echo line >>live/log; ";
    String snapshot = append + "btrfs -q subvolume snapshot -r live today; ";
    String rotation = snapshot + "btrfs -q subvolume delete day-1";
    // The other files give the trees of btrfs the same depth at both scales.
    String sparse =
        "(N=1; many plain 600); seq -f 'pwrite -q %.0fk 8k' 0 64 $((N * 3200)) | xfs_io -f"
            + " logs/table";
    String pages =
        "seq -f 'pwrite -q -S 1 %.0fk 4k' 0 128 1024 | xfs_io logs/table; seq 80000 >logs/wal";
    // A smaller change would be compared with the base, and so read twice, only at 10 N files.
    String wal = "seq 80000 >logs/wal";
    return List.of(
        new Guest("ext4", EXT4, files),
        new Guest("a sparse file on ext4", EXT4, "", State.CLEAN, sparse, pages),
        new Guest("a sparse file on xfs", XFS, "", State.CLEAN, sparse, pages),
        new Guest("a sparse file on btrfs", BTRFS, "", State.CLEAN, sparse, pages),
        new Guest("ext3", EXT4.replace("ext4", "ext3"), files),
        new Guest("ext4 with inline data", EXT4 + " -O inline_data,ea_inode", files),
        new Guest("ext4 with a journal", EXT4 + " -J size=32", "", State.MOUNTED, snaps, ""),
        new Guest(
            "ext4 with a long journal", EXT4 + " -J size=32", "", State.IN_JOURNAL, files, ""),
        // Linux encrypts with random nonces. Beside thousands of plain files, these would decide
        // which frames of the listing the night reads.
        new Guest("encrypted files", EXT4 + " -O encrypt", "many fscrypt 50"),
        new Guest("more snaps than are listed", EXT4, files + "many snap 7"),
        new Guest(
            "touched and renamed snaps",
            EXT4,
            "",
            State.CLEAN,
            snaps,
            "touch snap/0/0.snap; mv snap/0/1.snap logs"),
        new Guest(
            "a moved hard link",
            EXT4,
            "",
            State.CLEAN,
            files + "mkdir a; ln plain/0/0 a",
            "mv a b"),
        new Guest("xfs", XFS, snaps),
        new Guest("xfs with a log", XFS, "", State.MOUNTED, files, wal),
        // With reverse mapping, the default of newer xfsprogs, Linux checkpoints a log this small.
        new Guest("xfs with a long log", XFS + " -m rmapbt=0", "", State.IN_JOURNAL, files, wal),
        new Guest("btrfs", BTRFS, snaps),
        new Guest("large snapshots", BTRFS, "", State.CLEAN, large, append),
        new Guest("many snapshots", BTRFS, "", State.CLEAN, numerous, append),
        new Guest("a new, large snapshot", BTRFS, zstd, State.CLEAN, large, snapshot),
        new Guest("a new snapshot among many", BTRFS, zstd, State.CLEAN, numerous, snapshot),
        new Guest("rotating large snapshots", BTRFS, zstd, State.MOUNTED, large, rotation),
        new Guest("rotating many snapshots", BTRFS, zstd, State.MOUNTED, numerous, rotation),
        new Guest("windows", NTFS, streams, State.CLEAN, windows, ""),
        new Guest("running windows", NTFS, streams, State.MARKED_DIRTY, windows, ""));
  }

  /** Creates a subvolume and its snapshots. Each argument is a factor, as a shell word. */
  private static String snapshots(String files, String snapshots) {
    return """
    btrfs -q subvolume create live; (cd live; N=%s; many plain %d; seq ${N}00000 >log)
    for n in $(seq $((2 * %s))); do
      btrfs -q subvolume snapshot -r live day-$n; echo >>live/log
    done
    """
        .formatted(files, FILES, snapshots);
  }

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @MethodSource("guests")
  void tenTimesAsMuchUnchangedDataAtMostDoublesTheWork(Guest guest) throws IOException {
    Kernel.required();
    ChangedFilesTest.copyScripts(directory);
    Map<String, Long> small = night(guest, 1);
    Map<String, Long> large = night(guest, 10);
    System.out.println(guest + ": " + small + ", then " + large);
    assertThat(small.get(WorkCounter.LISTED_FILES.name())).isPositive();
    assertThat(small.get(WorkCounter.HASHED_BYTES.name())).isPositive();
    Map<String, Long> limits = new TreeMap<>(small);
    limits.replaceAll((_, count) -> 2 * count);
    if (guest.state == State.IN_JOURNAL) {
      long first = journalBytes(guest, directory.resolve("before"));
      long second = journalBytes(guest, directory.resolve("after"));
      limits.merge(WorkCounter.CHUNK_BYTES.name(), first + second, Long::sum);
      limits.merge(WorkCounter.FRAME_BYTES.name(), second, Long::sum);
    }
    // Stored sizes depend on how well the neighbors in a frame compress.
    limits.put(WorkCounter.STORE_BYTES.name(), large.get(WorkCounter.FRAME_BYTES.name()));
    // The changed directories are read, and some of them have more entries at 10 N.
    boolean addsSnapshot = guest.night.contains("snapshot") && !guest.night.contains("delete");
    limits.put(WorkCounter.STORED_ENTRIES.name(), FILES - 1 + (addsSnapshot ? 10L * FILES : 0));
    limits.forEach((name, limit) ->
        assertThat(large.get(name)).as("%s of %s", name, guest).isLessThanOrEqualTo(limit));
  }

  private Map<String, Long> night(Guest guest, int scale) throws IOException {
    int attempts = 0;
    do {
      assertThat(attempts++).as("disks whose log was checkpointed").isLessThan(MAX_ATTEMPTS);
      makeDisks(guest, scale);
    } while (wasCheckpointed(guest));
    Path store = directory.resolve("store-" + scale);
    Path before = directory.resolve("before");
    Path after = directory.resolve("after");
    Libraries.create(store, StoreOptions.DEFAULT).close();
    String base = Stored.checkIn(store, before, "vm").id();
    var changes = new GivenMachine.Changes(0, FileChanges.between(before, after, BLOCK));
    CheckInRequest request = CheckInRequest.builder("vm").build();
    // Only a backup, which has attachments, need not search the subvolumes for a package database.
    List<Attachment> definition =
        guest.format.equals(BTRFS)
            ? List.of(new Attachment("domain.xml", new byte[] {0}))
            : List.of();
    try (Library library = Libraries.open(store, KeySource.NONE);
        CountingDisk disk = new CountingDisk(FileSource.open(after))) {
      Map<String, Long> start = counts(disk);
      var machine =
          new GivenMachine(List.of(new GivenMachine.Disk(disk, 0, changes)), definition, base);
      CheckInResult result = library.checkIn(machine, request, Progress.none());
      Map<String, Long> counts = countsSince(start, disk);
      assertThat(result.fullListings()).isEmpty();
      assertThat(result.understood()).allMatch(place -> place.problem() == null);
      if (guest.state != State.CLEAN && !guest.format.equals(BTRFS)) {
        assertIdleNightReadsOnlyManifests(library, disk, result, request);
      }
      return counts;
    }
  }

  private static void assertIdleNightReadsOnlyManifests(
      Library library, CountingDisk disk, CheckInResult base, CheckInRequest request)
      throws IOException {
    var none = new GivenMachine.Changes(0, ChangedRanges.of(new RangeList(), disk.size()));
    var files = List.of(new Attachment("domain.xml", new byte[] {1}));
    var idle = new GivenMachine(List.of(new GivenMachine.Disk(disk, 0, none)), files, base.id());
    Map<String, Long> start = counts(disk);
    CheckInResult result = library.checkIn(idle, request, Progress.none());
    Map<String, Long> counts = countsSince(start, disk);
    for (WorkCounter frames : List.of(WorkCounter.STORE_BYTES, WorkCounter.FRAME_BYTES)) {
      assertThat(counts.remove(frames.name())).isBetween(1L, (long) MANIFEST_FRAMES * FRAME);
    }
    assertThat(counts).allSatisfy((name, count) -> assertThat(count).as(name).isZero());
    assertThat(result.understood()).isEqualTo(base.understood());

    // Without attachments, the disks are planned as usual.
    var planned = new GivenMachine(idle.disks(), List.of(), result.id());
    assertThat(library.checkIn(planned, request, Progress.none()).id()).isEqualTo(base.id());
  }

  /**
   * When the host reclaims memory, XFS writes back the inodes in its log, and so changes the blocks
   * of the unchanged files. No setting prevents that. Until then, the log starts in sector 2.
   */
  private boolean wasCheckpointed(Guest guest) {
    return guest.state == State.IN_JOURNAL
        && guest.format.startsWith(XFS)
        && !Tool.run("xfs_logprint", "-t", directory.resolve("after")).text().contains("tail: 2 ");
  }

  /** The length of the active part of a journal that has not wrapped around. */
  private static long journalBytes(Guest guest, Path disk) {
    return guest.format.startsWith(XFS)
        ? 512 * distance("log tail: (\\d+) head: (\\d+)", Tool.run("xfs_logprint", "-t", disk))
        : BLOCK
            * distance(
                "(?s)starts at block (\\d+).* block (\\d+): end of journal",
                Tool.run("debugfs", "-R", "logdump", disk));
  }

  private static long distance(String startAndEnd, Tool report) {
    Matcher blocks = Pattern.compile(startAndEnd).matcher(report.text());
    assertThat(blocks.find()).as(report::text).isTrue();
    return Long.parseLong(blocks.group(2)) - Long.parseLong(blocks.group(1));
  }

  private static Map<String, Long> countsSince(Map<String, Long> start, CountingDisk disk) {
    Map<String, Long> counts = counts(disk);
    start.forEach((name, count) -> counts.merge(name, -count, Long::sum));
    return counts;
  }

  private static Map<String, Long> counts(CountingDisk disk) {
    Map<String, Long> counts = new TreeMap<>(Map.of("VM_BYTES", disk.readBytes.get()));
    for (WorkCounter counter : WorkCounter.values()) {
      counts.put(counter.name(), counter.total());
    }
    return counts;
  }

  /** Writes the files {@code before} and {@code after}. */
  private void makeDisks(Guest guest, int scale) throws IOException {
    Path disk = directory.resolve("disk");
    Tool.script(directory, "rm -f disk; truncate -s 160M disk; " + guest.format + " disk");
    // By default, btrfs discards free blocks in the background, which would add to the night's
    // change.
    String discard = guest.format.equals(BTRFS) ? ",nodiscard" : "";
    String options = "loop,noatime" + discard + guest.options;
    String functions =
        "N=%d; many() { python3 -S %s/features.py $1 $(($2 * N)); }; ".formatted(scale, directory);
    String fill = functions + FIRST + guest.fill;
    String night = functions + NIGHT + guest.night;
    if (guest.state == State.MOUNTED || guest.state == State.IN_JOURNAL) {
      String settle = guest.state == State.MOUNTED && !guest.format.equals(BTRFS) ? CHECKPOINT : "";
      mountedWithoutCheckpoints(
          disk,
          options,
          point -> {
            Tool.script(point, fill + settle + "\nsync -f .");
            copy("before");
            Tool.script(point, night + "\nsync -f .");
            copy("after");
          });
    } else {
      Kernel.mounted(disk, options, point -> Tool.script(point, fill));
      copy("before");
      Kernel.mounted(disk, options, point -> Tool.script(point, night));
      Files.move(disk, directory.resolve("after"), StandardCopyOption.REPLACE_EXISTING);
    }
    if (guest.state == State.MARKED_DIRTY) {
      Tool.script(directory, "ntfsfix before; ntfsfix after");
    }
  }

  /**
   * XFS would empty its journal after 30 seconds, which a busy host may need for one mount. The
   * interval is a setting of the whole kernel, so it is restored afterwards.
   */
  private static void mountedWithoutCheckpoints(Path disk, String options, Consumer<Path> work)
      throws IOException {
    Path interval = Path.of("/proc/sys/fs/xfs/xfssyncd_centisecs");
    if (!Files.isWritable(interval)) {
      Kernel.mounted(disk, options, work);
      return;
    }
    String usual = Files.readAllLines(interval).getFirst();
    Files.writeString(interval, "60000");
    try {
      Kernel.mounted(disk, options, work);
    } finally {
      Files.writeString(interval, usual);
    }
  }

  private void copy(String name) {
    Tool.script(directory, "cp --sparse=always disk " + name);
  }

  private static final class CountingDisk extends ForwardingSource {
    private final ByteSource disk;
    private final AtomicLong readBytes = new AtomicLong();

    CountingDisk(ByteSource disk) {
      super(disk);
      this.disk = disk;
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      readBytes.addAndGet(length);
      disk.read(offset, target, targetOffset, length);
    }
  }
}
