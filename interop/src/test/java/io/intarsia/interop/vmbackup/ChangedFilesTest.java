package io.intarsia.interop.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemChanges;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Ntfs;
import io.intarsia.interop.Stored;
import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.unchanged.ChangeSearch;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * After random changes by the real drivers, an incremental check-in lists only some files, and
 * stores the same tree as a full check-in. {@code -Dintarsia.seed=N} makes other changes.
 */
@Tag("root")
class ChangedFilesTest {
  private static final long SEED = Long.getLong("intarsia.seed", 1);
  private static final int ROUNDS = Boolean.getBoolean("intarsia.long") ? 24 : 4;
  private static final int BLOCK = 4096;

  /** Files accumulate with each round. */
  private static final String DISK_SIZE = (40 + 6 * ROUNDS) + "M";

  @TempDir Path directory = Path.of("");
  private Path store = Path.of("");
  private Random random = new Random(SEED);

  @BeforeEach
  void createStore() throws IOException {
    Kernel.required();
    store = directory.resolve("store");
    Stored.create(store);
    copyScripts(directory);
  }

  static void copyScripts(Path directory) throws IOException {
    for (String name : List.of("changes.py", "features.py")) {
      try (InputStream script = ChangedFilesTest.class.getResourceAsStream(name)) {
        Files.copy(Objects.requireNonNull(script), directory.resolve(name));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          xfs  | mkfs.xfs -q --unsupported -m rmapbt=1
          xfs  | mkfs.xfs -q --unsupported -b size=1024 -n size=8192 -m rmapbt=0 -i sparse=0
          ext4 | mke2fs -q -t ext4 -b 1024 -g 2048 -N 4096
          ext4 | mke2fs -q -t ext3 -b 1024 -g 2048 -N 4096
          ext4 | mke2fs -q -t ext4 -b 4096 -N 4096 -O inline_data,ea_inode
          ntfs | mkntfs -q -F -Q
          """)
  void keepsUnchangedFilesAndStoresTheSameTree(String type, String format) throws IOException {
    random = new Random(SEED + format.hashCode());
    Path disk = directory.resolve("disk");
    Tool.script(directory, "truncate -s " + DISK_SIZE + " disk; " + format + " disk");
    Path before = change(type, disk, 25, false);
    String base = Stored.checkIn(store, before, "image").id();
    for (int round = 0; round < ROUNDS; round++) {
      // Covers all four combinations of a clean and a dirty state.
      Path after = change(type, disk, 1 + random.nextInt(8), round % 4 == 1 || round % 4 == 2);
      FileChanges changes = FileChanges.between(before, after, 512 << random.nextInt(8), random);
      String where = "round %d of -Dintarsia.seed=%d".formatted(round, SEED);
      assertKeepsMostFiles(before, after, changes, where);
      base = assertSameTree(base, after, changes, where);
      Files.delete(before);
      before = after;
    }
    assertSameAsDriver(type, disk);
    assertSeesOverwrittenData(base, before);
    Stored.assertContentEquals(store, "image", before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ext4 | mke2fs -q -t ext4 -b 4096 -O encrypt | loop | snap fscrypt plain
          xfs  | mkfs.xfs -q --unsupported            | loop | snap plain
          ntfs | mkntfs -q -F -Q | loop,efs_raw,streams_interface=windows | snap placeholder stream efs
          """)
  void specialFilesCauseNoFullListing(String type, String format, String options, String features)
      throws IOException {
    Path disk = directory.resolve("disk");
    Tool.script(directory, "truncate -s 32M disk; " + format + " disk; cp disk before");
    String base = Stored.checkIn(store, disk, "image").id();
    for (int round = 0; round < 2 * ROUNDS; round++) {
      Kernel.mounted(disk, options, point -> Tool.script(point, command(type, 0) + " " + features));
      if (type.equals("ntfs") && round >= ROUNDS) {
        Tool.run("ntfsfix", disk);
      }
      base = assertIncremental(base, round);
    }
    Stored.assertContentEquals(store, "image", disk);
  }

  /** The guest keeps running, so each journal has most transactions of the previous one. */
  @ParameterizedTest
  @CsvSource({"ext4, mke2fs -q -t ext4 -b 4096", "xfs, mkfs.xfs -q --unsupported"})
  void growingJournalGivesTheSameTree(String type, String format) throws IOException {
    Tool.script(
        directory, "truncate -s " + DISK_SIZE + " live; " + format + " live; cp live before");
    String base = Stored.checkIn(store, directory.resolve("before"), "image").id();
    Kernel.mounted(
        directory.resolve("live"),
        "loop,noatime",
        point -> {
          for (int round = 0; round < ROUNDS; round++) {
            // Unlike sync -f, this commits the journal without writing its blocks to their places.
            Tool.script(point, command(type, 4) + "; touch last; sync last");
            Tool.script(directory, "cp --sparse=always live night-" + round);
          }
        });
    for (int round = 0; round < ROUNDS; round++) {
      Tool.script(directory, "mv night-" + round + " disk");
      base = assertIncremental(base, round);
    }
  }

  /** Stores the changes from the file {@code before} to {@code disk}, which then replaces it. */
  private String assertIncremental(String base, int round) throws IOException {
    Path disk = directory.resolve("disk");
    String where = "round %d of -Dintarsia.seed=%d".formatted(round, SEED);
    FileChanges changes =
        FileChanges.between(directory.resolve("before"), disk, 512 << random.nextInt(8), random);
    CheckInResult result = checkInChanges(store, base, disk, changes, "image");
    assertThat(result.fullListings()).as(where).allMatch(each -> each.place().endsWith(".snap"));
    assertThat(result.understood())
        .as(where)
        .isEqualTo(assertSameTree(result.id(), disk, where).understood());
    Tool.script(directory, "cp --sparse=always disk before");
    return result.id();
  }

  @Test
  void writingBackAnXfsLogChangesNoDirectory() throws IOException {
    Path live = directory.resolve("live");
    Path before = directory.resolve("before");
    Tool.script(directory, "truncate -s 64M live; mkfs.xfs -q --unsupported live");
    Kernel.mounted(
        live,
        "loop",
        point ->
            Tool.script(point, "mkdir d; touch $(seq -f d/%g 300); xfs_io -x -c 'shutdown -f' ."));
    Tool.run("cp", "--sparse=always", live, before);
    Kernel.mounted(live, "loop", _ -> {});
    try (ByteSource old = FileSource.open(before);
        ByteSource now = FileSource.open(live)) {
      FileSystem fs = open(now);
      RangeList ranges = ranges(FileChanges.between(before, live, 4096), now.size());
      FileSystemChanges found = Objects.requireNonNull(ChangeSearch.find(fs, open(old), ranges));
      assertThat(found.isSame(Objects.requireNonNull(list(fs).get("/d")).number())).isTrue();
    }
  }

  private static RangeList ranges(FileChanges changes, long size) throws IOException {
    RangeList ranges = new RangeList();
    for (long at = changes.nextChanged(0); at < size; ) {
      ranges.add(at, changes.nextSame(at));
      at = changes.nextChanged(changes.nextSame(at));
    }
    return ranges;
  }

  /** Compares the newest listing with the driver's. */
  private void assertSameAsDriver(String type, Path disk) {
    Map<String, Entry> listed = Stored.listing(store, "image:");
    Map<String, Entry> expected =
        type.equals("ntfs") ? Ntfs.list(disk) : Kernel.list(disk, "loop,ro");
    assertThat(Entry.differences(listed, expected)).isEmpty();
  }

  private String command(String type, int steps) {
    return "python3 %s/changes.py %s %d %d".formatted(directory, type, random.nextInt(), steps);
  }

  /** The log is not replayed, so any subset of the blocks may have reached the disk. */
  @Test
  void halfWrittenNtfsGivesTheSameTree() throws IOException {
    Path disk = Ntfs.make(directory.resolve("disk"), "-Q", "16M");
    Path before = change("ntfs", disk, 0, false);
    String base = Stored.checkIn(store, before, "image").id();
    Ntfs.work(disk, "", "mv work/0/0/* work/2/5; ln work/1/1/* work/2/2; rm work/1/4/*");
    byte[] written = Files.readAllBytes(disk);
    for (int round = 0; round < ROUNDS; round++) {
      Path after = directory.resolve("torn");
      Tool.script(directory, "cp " + before + " torn; ntfsfix torn >/dev/null");
      try (RandomAccessFile file = new RandomAccessFile(after.toFile(), "rw")) {
        // The first blocks of the MFT hold the dirty flag.
        for (int at = 8 * BLOCK; at < written.length; at += BLOCK) {
          boolean isIndex = written[at] == 'I';
          if (round < 2 ? isIndex == (round == 0) : random.nextBoolean()) {
            file.seek(at);
            file.write(written, at, BLOCK);
          }
        }
      }
      FileChanges changes = FileChanges.between(before, after, BLOCK, random);
      assertKeepsMostFiles(before, after, changes, "round " + round);
      assertSameTree(checkIn(store, base, after, changes, "torn"), after, "round " + round);
    }
  }

  /** Records are freed and reused, and either they or the index blocks reach the disk first. */
  @Test
  void staleNtfsNamesComeAndGoWithoutAFullListing() throws IOException {
    Path disk = Ntfs.make(directory.resolve("disk"), "-Q", "16M");
    Ntfs.work(
        disk,
        "",
        """
        mkdir quiet a b; touch $(seq -f quiet/%g 200) $(seq -f a/%g 20) $(seq -f b/%g 20)
        for name in old replaced freed; do echo $name >a/$name; done; mkdir a/olddir; touch a/last
        """);
    byte[] first = Files.readAllBytes(disk);
    Ntfs.work(disk, "", "rm -r a/old a/replaced a/freed a/olddir a/last");
    Ntfs.work(disk, "", "seq 9000 >b/new; seq 8000 >a/replaced; mkdir b/newdir b/newdir2");
    byte[][] states = {first, Files.readAllBytes(disk)};
    Path before = disk;
    String base = Stored.checkIn(store, before, "image").id();
    // The states of the records and of the indexes, with each transition between them.
    for (String step : "10 00 01 11 01 10 01 00 10 11".split(" ", -1)) {
      byte[] bytes = states[step.charAt(0) - '0'].clone();
      for (int at = 0; at < bytes.length; at += BLOCK) {
        if (first[at] == 'I') {
          System.arraycopy(states[step.charAt(1) - '0'], at, bytes, at, BLOCK);
        }
      }
      Path after = Files.write(Files.createTempFile(directory, step, ".raw"), bytes);
      Tool.run("ntfsfix", after);
      try (ByteSource source = FileSource.open(after)) {
        Map<String, Inode> names = list(open(source));
        assertThat(names.containsKey("/a/old")).as(step).isEqualTo(step.equals("00"));
        assertThat(names.containsKey("/b/new")).as(step).isEqualTo(step.equals("11"));
      }
      FileChanges changes = FileChanges.between(before, after, BLOCK, random);
      assertKeepsMostFiles(before, after, changes, step);
      base = assertSameTree(base, after, changes, step);
      assertThat(partitions(store, base).toString()).as(step).contains("problem=null");
      Files.delete(before);
      before = after;
    }
  }

  /** In both states, the record names a directory that lacks the entry, and another one has it. */
  @Test
  void aLastingDisagreementOnNtfsHidesNoChange() throws IOException {
    Path live = Ntfs.make(directory.resolve("live"), "-Q", "16M");
    Ntfs.work(live, "", "mkdir a b; touch $(seq -f a/%g 20) $(seq -f b/%g 20); seq 5 >a/file");
    byte[] first = Files.readAllBytes(live);
    for (String name : List.of("before", "disk")) {
      Ntfs.work(live, "", name.equals("before") ? "mv a/file b" : "seq 9 >b/file");
      byte[] bytes = Files.readAllBytes(live);
      for (int at = 0; at < bytes.length; at += BLOCK) {
        if (first[at] == 'I') {
          System.arraycopy(first, at, bytes, at, BLOCK);
        }
      }
      Tool.run("ntfsfix", Files.write(directory.resolve(name), bytes));
    }
    Path before = directory.resolve("before");
    Path disk = directory.resolve("disk");
    String base = Stored.checkIn(store, before, "image").id();
    assertSameTree(base, disk, FileChanges.between(before, disk, 512), "old indexes");
  }

  @Test
  void movedMftExtentCausesAFullListing() throws IOException {
    Path disk = Ntfs.make(directory.resolve("disk"), "-Q", "16M");
    Ntfs.work(disk, "", "echo first > file");
    Path before = Files.copy(disk, directory.resolve("before"));
    String base = Stored.checkIn(store, before, "image").id();
    Ntfs.work(disk, "", "echo second > file");
    // The MFT is one run at cluster 4. Its clusters from the fifth on move to cluster 0xF00.
    byte[] bytes = Files.readAllBytes(disk);
    int runs = 4 * BLOCK + 0x140;
    int clusters = bytes[runs + 1];
    assertThat(Arrays.copyOfRange(bytes, runs, runs + 4)).containsExactly(0x11, clusters, 4, 0);
    byte[] split = {0x11, 4, 4, 0x21, (byte) (clusters - 4), (byte) 0xFC, 0x0E, 0};
    System.arraycopy(split, 0, bytes, runs, split.length);
    System.arraycopy(bytes, 8 * BLOCK, bytes, 0xF00 * BLOCK, (clusters - 4) * BLOCK);
    Files.write(disk, bytes);

    FileChanges changes = FileChanges.between(before, disk, BLOCK, random);
    assertSameTree(base, disk, changes, "moved MFT");
    try (ByteSource old = FileSource.open(before);
        ByteSource now = FileSource.open(disk)) {
      assertThat(list(open(now))).containsKey("/file");
      assertThat(ChangeSearch.find(open(now), open(old), new RangeList())).isNull();
    }
  }

  /** Returns a copy of the changed disk. A dirty one has a log to replay, or is marked dirty. */
  private Path change(String type, Path disk, int steps, boolean dirty) throws IOException {
    Path copy = Files.createTempFile(directory, "version", ".raw");
    String command = command(type, steps);
    Kernel.mounted(
        disk,
        type.equals("ntfs") ? "loop,streams_interface=xattr" : "loop,noatime",
        point -> {
          Tool.script(point, command);
          if (dirty && !type.equals("ntfs")) {
            Tool.script(point, "sync -f .; cp --sparse=always " + disk + " " + copy);
          }
        });
    if (!dirty || type.equals("ntfs")) {
      Tool.run("cp", "--sparse=always", disk, copy);
    }
    if (dirty && type.equals("ntfs")) {
      Tool.run("ntfsfix", copy);
    }
    return copy;
  }

  /** Changes a file's data but not its inode, as a database does between timestamp updates. */
  private void assertSeesOverwrittenData(String base, Path disk) throws IOException {
    List<Extent> extents = new ArrayList<>();
    try (ByteSource source = FileSource.open(disk)) {
      FileSystem fs = open(source);
      for (Inode inode : list(fs).values()) {
        if (inode.type() == FileType.FILE) {
          fs.extents(inode, extents::add);
        }
      }
    }
    extents.removeIf(extent -> extent.kind() != Extent.Kind.PLAIN);
    Path after = directory.resolve("overwritten");
    Tool.run("cp", "--sparse=always", disk, after);
    try (RandomAccessFile file = new RandomAccessFile(after.toFile(), "rw")) {
      for (int i = 0; i < 5; i++) {
        file.seek(extents.get(random.nextInt(extents.size())).diskOffset());
        file.write(random.nextInt());
      }
    }
    FileChanges changes = FileChanges.between(disk, after, 512, random);
    assertKeepsMostFiles(disk, after, changes, "overwritten data");
    assertSameTree(checkIn(store, base, after, changes, "side"), after, "overwritten data");
  }

  /** Guards against a silent fallback to the full listing, which would pass the comparison. */
  private static void assertKeepsMostFiles(
      Path before, Path after, FileChanges changes, String where) throws IOException {
    try (ByteSource old = FileSource.open(before);
        ByteSource now = FileSource.open(after)) {
      RangeList ranges = ranges(changes, now.size());
      FileSystem fs = open(now);
      FileSystemChanges found =
          Objects.requireNonNull(ChangeSearch.find(fs, open(old), ranges), where);
      Map<String, Inode> quiet = list(fs);
      quiet.keySet().removeIf(path -> !path.startsWith("/quiet/"));
      long kept = quiet.values().stream().filter(inode -> found.isSame(inode.number())).count();
      assertThat(kept).as(where).isGreaterThan(quiet.size() / 2);
    }
  }

  private String assertSameTree(String base, Path disk, FileChanges changes, String where)
      throws IOException {
    String id = checkIn(store, base, disk, changes, "image");
    assertSameTree(id, disk, where);
    return id;
  }

  private CheckInResult assertSameTree(String id, Path disk, String where) throws IOException {
    Path reference = directory.resolve("reference");
    if (!Files.exists(reference)) {
      Stored.create(reference);
    }
    CheckInResult full = Stored.checkIn(reference, disk, "image");
    assertThat(partitions(store, id)).as(where).isEqualTo(partitions(reference, full.id()));
    return full;
  }

  private static String checkIn(
      Path store, String base, Path disk, FileChanges changes, String name) throws IOException {
    return checkInChanges(store, base, disk, changes, name).id();
  }

  private static CheckInResult checkInChanges(
      Path store, String base, Path disk, FileChanges changes, String name) throws IOException {
    CheckInRequest request = CheckInRequest.builder(name).build();
    try (Library library = Libraries.open(store, KeySource.NONE);
        ByteSource source = FileSource.open(disk)) {
      return library.checkIn(new ChangedDisk(source, base, 0, changes), request, Progress.none());
    }
  }

  /** Each partition includes its problems, tree fingerprint, counts, notes and hard links. */
  private static Object partitions(Path store, String id) throws IOException {
    try (Workspace workspace = new Workspace(store, KeySource.NONE)) {
      StoredImage image = StoredImage.of(workspace.objects(), Fingerprint.parse(id));
      return List.of(
          image.disks().getFirst().manifest().partitions(),
          ImageManifest.get(workspace.objects(), Fingerprint.parse(id)).inFiles());
    }
  }

  private static FileSystem open(ByteSource source) throws IOException {
    return FileSystems.recognise(source).orElseThrow().open(source);
  }

  private static Map<String, Inode> list(FileSystem fs) throws IOException {
    Map<String, Inode> inodes = new TreeMap<>();
    list(fs, "", fs.root(), inodes);
    return inodes;
  }

  private static void list(FileSystem fs, String path, Inode inode, Map<String, Inode> inodes)
      throws IOException {
    inodes.put(path, inode);
    if (inode.type() != FileType.DIRECTORY) {
      return;
    }
    try {
      fs.list(
          inode,
          (name, number) -> {
            String child = path + "/" + new String(name, StandardCharsets.UTF_8);
            list(fs, child, fs.inode(number), inodes);
          });
    } catch (MalformedException e) {
      // A half-written volume has damaged directories.
    }
  }
}
