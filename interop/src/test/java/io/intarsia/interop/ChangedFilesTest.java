package io.intarsia.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.FileSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemChanges;
import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.FreeSpace;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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

  @TempDir Path directory = Path.of("");
  private Path store = Path.of("");
  private Random random = new Random(SEED);

  @BeforeEach
  void createStore() throws IOException {
    Kernel.required();
    store = directory.resolve("store");
    Stored.create(store);
    try (InputStream script = ChangedFilesTest.class.getResourceAsStream("changes.py")) {
      Files.copy(Objects.requireNonNull(script), directory.resolve("changes.py"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          xfs  | mkfs.xfs -q --unsupported -m rmapbt=1
          xfs  | mkfs.xfs -q --unsupported -b size=1024 -n size=8192 -m rmapbt=0 -i sparse=0
          """)
  void keepsUnchangedFilesAndStoresTheSameTree(String type, String format) throws IOException {
    random = new Random(SEED + format.hashCode());
    Path disk = directory.resolve("disk");
    Tool.script(directory, "truncate -s 64M disk; " + format + " disk");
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
    assertSeesOverwrittenData(base, before);
    Stored.assertIs(store, "image", before);
  }

  /** Returns a copy of the changed disk. A dirty one is taken while it is mounted. */
  private Path change(String type, Path disk, int steps, boolean dirty) throws IOException {
    Path copy = Files.createTempFile(directory, "version", ".raw");
    String command =
        "python3 %s/changes.py %s %d %d".formatted(directory, type, random.nextInt(), steps);
    Kernel.mounted(
        disk,
        "loop,noatime",
        point -> {
          Tool.script(point, command);
          if (dirty) {
            Tool.script(point, "sync -f .; cp --sparse=always " + disk + " " + copy);
          }
        });
    if (!dirty) {
      Tool.run("cp", "--sparse=always", disk, copy);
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
      RangeList ranges = new RangeList();
      for (long at = changes.nextChanged(0); at < now.size(); ) {
        ranges.add(at, changes.nextSame(at));
        at = changes.nextChanged(changes.nextSame(at));
      }
      FileSystem fs = open(now);
      FileSystemChanges found = Objects.requireNonNull(fs.changesSince(open(old), ranges), where);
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

  private void assertSameTree(String id, Path disk, String where) throws IOException {
    Path judge = directory.resolve("judge");
    if (!Files.exists(judge)) {
      Stored.create(judge);
    }
    Object expected = partitions(judge, Stored.checkIn(judge, disk, "image").id());
    assertThat(partitions(store, id)).as(where).isEqualTo(expected);
  }

  private static String checkIn(
      Path store, String base, Path disk, FileChanges changes, String name) throws IOException {
    CheckInRequest request =
        new CheckInRequest(null, name, null, null, FreeSpace.KEEP, Set.of(), true, List.of(), null);
    try (Library library = Libraries.open(store, KeySource.NONE);
        ByteSource source = FileSource.open(disk)) {
      return library
          .checkIn(new ChangedDisk(source, base, 0, changes), request, Progress.none())
          .id();
    }
  }

  /** Each has its problems and the fingerprint of its tree, counts, notes and hard links. */
  private static Object partitions(Path store, String id) throws IOException {
    try (Workspace workspace = new Workspace(store, KeySource.NONE)) {
      StoredImage image = StoredImage.of(workspace.objects(), Fingerprint.parse(id));
      return image.disks().getFirst().manifest().partitions();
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
    if (inode.type() == FileType.DIRECTORY) {
      fs.list(
          inode,
          (name, number) ->
              list(
                  fs,
                  path + "/" + new String(name, StandardCharsets.UTF_8),
                  fs.inode(number),
                  inodes));
    }
  }
}
