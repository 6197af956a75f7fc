package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import io.intarsia.library.checkin.chunk.FileHashing;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.checkin.plan.Planner;
import io.intarsia.library.checkin.plan.TestPlans;
import io.intarsia.library.fixture.FakeFileSystem;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.progress.ReadProgress;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.library.view.ImageView;
import io.intarsia.store.Inserter;
import io.intarsia.store.Store;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports disks whose file systems are inconsistent. */
class ImageImportTest {
  private static final int CHUNK = 4096;

  @TempDir private Path temporary;
  private final byte[] bytes = Seeded.bytes(Seeded.random(), 300_000);
  private final ByteSource disk = new MemorySource("disk", bytes);
  private Store store;
  private ImageManifest image = new ImageManifest(List.of(), List.of(), List.of(), null, null);

  @BeforeEach
  void create() throws IOException {
    store = Store.create(temporary.resolve("store"), StoreOptions.ofChunkSize(CHUNK));
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  /** Stores a disk and asserts that it reads back unchanged. */
  private DiskManifest store(ImagePlan plan) throws IOException {
    run(plan);
    ObjectSource objects = store.reader()::readObject;
    DiskManifest manifest = DiskManifest.get(objects, image.disks().getFirst());
    try (ImageView view =
        new ImageView("view", store.reader(), manifest.blockMap(store.reader()::readObject))) {
      assertThat(view.read(0, bytes.length)).isEqualTo(bytes);
    }
    return manifest;
  }

  private ImageImport.Result run(ImagePlan plan) throws IOException {
    try (ExecutorService threads = Executors.newFixedThreadPool(2);
        Inserter inserter = store.inserter(threads)) {
      ReadProgress reads = ReadProgress.begin(Progress.none(), "test", bytes.length);
      ImageImport.Result result =
          new ImageImport(plan, Guides.none(), inserter, threads, reads)
              .checkIn(List.of(), null, FileHashing.ALL);
      inserter.seal();
      image = ImageManifest.get(store.reader()::readObject, result.manifest());
      return result;
    }
  }

  private FileSystemManifest fileSystem(DiskManifest disk, int partition) throws IOException {
    Fingerprint fs = disk.partitions().get(partition).fileSystem();
    return FileSystemManifest.get(store.reader()::readObject, Objects.requireNonNull(fs));
  }

  private Map<String, byte[]> files(DiskManifest disk, int partition) throws IOException {
    return files(disk.partitions().get(partition).fileSystem());
  }

  private Map<String, byte[]> files(@Nullable Fingerprint fileSystem) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    DirectoryEntry root =
        FileSystemManifest.get(store.reader()::readObject, Objects.requireNonNull(fileSystem))
            .root();
    DirectoryObject.read(
        store.reader()::readObject,
        root.requireDirectory(),
        entry -> {
          ByteArrayOutputStream content = new ByteArrayOutputStream();
          ContentBytes.copy(store.reader(), entry.content(), content);
          files.put(new String(entry.name(), StandardCharsets.UTF_8), content.toByteArray());
        });
    return files;
  }

  private byte[] part(int from, int length) {
    return Arrays.copyOfRange(bytes, from, from + length);
  }

  @Test
  void overlappingFilesRoundTrip() throws IOException {
    FakeFileSystem fs = new FakeFileSystem(disk);
    fs.file("a", 50_000, List.of(FakeFileSystem.plain(0, 50_000, 10_001)));
    fs.file("b", 50_000, List.of(FakeFileSystem.plain(0, 50_000, 30_003)));
    fs.file("c", 20_000, List.of(FakeFileSystem.plain(0, 20_000, 10_001)));
    fs.indirect("d", new byte[] {1, 2, 3});

    Map<String, byte[]> files = files(store(TestPlans.whole(disk, fs)), 0);

    assertThat(files.get("a")).isEqualTo(part(10_001, 50_000));
    assertThat(files.get("b")).isEqualTo(part(30_003, 50_000));
    assertThat(files.get("c")).isEqualTo(part(10_001, 20_000));
    assertThat(files.get("d")).containsExactly(1, 2, 3);
  }

  @Test
  void overlappingPartitionsRoundTrip() throws IOException {
    Map<Partition, FakeFileSystem> partitions = new LinkedHashMap<>();
    for (int number = 1; number <= 2; number++) {
      int offset = number * 20_000;
      ByteSource source = disk.slice("p" + number, offset, 200_000);
      FakeFileSystem fs = new FakeFileSystem(source);
      fs.file("file", 90_000, List.of(FakeFileSystem.plain(0, 90_000, 500)));
      partitions.put(TestPlans.partition(number, offset, 200_000), fs);
    }

    DiskManifest stored = store(TestPlans.plan(disk, partitions, false));

    assertThat(files(stored, 0).get("file")).isEqualTo(part(20_500, 90_000));
    assertThat(files(stored, 1).get("file")).isEqualTo(part(40_500, 90_000));
  }

  @Test
  void multiSegmentVolumesRoundTrip() throws IOException {
    VolumeMap map =
        new VolumeMap(
            List.of(
                new VolumeMap.Segment(0, 24_000, 24_000, List.of(150_000L)),
                new VolumeMap.Segment(24_000, 60_000, 1000, List.of(200_000L, 40_000L, 100_000L))));
    ByteSource volume = VolumeSource.open(disk, "vg/lv", map);
    FakeFileSystem fs = new FakeFileSystem(volume);
    fs.file("a", 50_000, List.of(FakeFileSystem.plain(0, 50_000, 3_000)));
    fs.file("b", 20_500, List.of(FakeFileSystem.plain(500, 20_000, 60_000)));
    Volume logical =
        new Volume(
            "vg/lv",
            "uuid",
            List.of(new Volume.Layer(Volume.Mapping.STRIPED, "linear+striped")),
            volume.size(),
            map,
            null,
            Set.of(),
            null);
    Map<DiskRegion, FakeFileSystem> regions = Map.of(new DiskRegion.OfVolume(0, logical), fs);

    store(TestPlans.planRegions(disk, regions, false));

    PlaceEntry.Volume stored = image.volumes().getFirst();
    assertThat(stored.segments().get(1).areas().get(2)).isEqualTo(new PlaceEntry.Area(0, 100_000));
    Map<String, byte[]> files = files(stored.fileSystem());
    assertThat(files.get("a")).isEqualTo(volume.read(3_000, 50_000));
    byte[] b = new byte[20_500];
    volume.read(60_000, b, 500, 20_000);
    assertThat(files.get("b")).isEqualTo(b);
  }

  @Test
  void unreadableFileDoesNotAffectOtherFiles() throws IOException {
    FakeFileSystem fs = new FakeFileSystem(disk);
    fs.indirect("good", part(0, 10_000));
    fs.unreadable("bad", 3_000_000);
    fs.file("plain", 20_000, List.of(FakeFileSystem.plain(0, 20_000, 10_001)));

    DiskManifest stored = store(TestPlans.whole(disk, fs));

    assertThat(stored.partitions().getFirst().problem()).contains("cannot be read");
    Map<String, ContentId> contents = new TreeMap<>();
    DirectoryObject.read(
        store.reader()::readObject,
        fileSystem(stored, 0).root().requireDirectory(),
        entry -> contents.put(new String(entry.name(), StandardCharsets.UTF_8), entry.content()));
    assertThat(contents.get("bad")).isEqualTo(ContentId.UNKNOWN);
    assertThat(contents.get("good")).isNotEqualTo(ContentId.UNKNOWN);
    assertThat(contents.get("plain")).isNotEqualTo(ContentId.UNKNOWN);
  }

  @Test
  void severalDisksShareContentsAndKeepTheirOwnMaps() throws IOException {
    ByteSource first = new MemorySource("first", part(0, 100_000));
    ByteSource empty = new MemorySource("empty", new byte[0]);
    ByteSource second = new MemorySource("second", part(0, 70_001));
    ImagePlan plan =
        Planner.plan(List.of(first, empty, second), new PlanOptions(false, false, Set.of()));
    assertThat(run(plan).newSkeletonBytes()).isLessThan(105_000);
    assertThat(image.disks()).hasSize(3);
    int number = 0;
    for (ByteSource disk : List.of(first, empty, second)) {
      DiskManifest manifest =
          DiskManifest.get(store.reader()::readObject, image.disks().get(number++));
      try (ImageView view =
          new ImageView("view", store.reader(), manifest.blockMap(store.reader()::readObject))) {
        assertThat(view.size()).isEqualTo(disk.size());
        assertThat(view.read(0, (int) disk.size())).isEqualTo(disk.read(0, (int) disk.size()));
      }
    }
  }

  @Test
  void filesWithIdenticalExtentsShareOneContent() throws IOException {
    FakeFileSystem fs = new FakeFileSystem(disk);
    for (int copy = 0; copy < 20; copy++) {
      fs.file("copy" + copy, 200_000, List.of(FakeFileSystem.plain(0, 200_000, 50_000)));
    }
    ImagePlan plan = TestPlans.whole(disk, fs);

    assertThat(plan.contents().count()).isEqualTo(1);
    assertThat(plan.regions().getFirst().problem()).isNull();
    assertThat(files(store(plan), 0).get("copy19")).isEqualTo(part(50_000, 200_000));
  }

  /** Each file differs from an earlier one in one range, which may be a hole, and in its size. */
  @Test
  void partialCopiesShareTheChunksOfTheirOriginals() throws IOException {
    Random random = Seeded.random();
    FakeFileSystem fs = new FakeFileSystem(disk);
    int unit = 1000;
    List<int[]> layouts = new ArrayList<>(List.of(IntStream.range(0, 280).toArray()));
    Map<String, Long> inodes = new TreeMap<>();
    for (int copy = 0; copy < 60; copy++) {
      int[] units = layouts.get(random.nextInt(layouts.size())).clone();
      int from = random.nextInt(units.length - 10);
      Arrays.fill(
          units, from, from + random.nextInt(10), random.nextBoolean() ? -1 : random.nextInt(300));
      layouts.add(units);
      int count = units.length - random.nextInt(5);
      List<Extent> extents =
          IntStream.range(0, count)
              .filter(i -> units[i] >= 0)
              .mapToObj(i -> FakeFileSystem.plain((long) i * unit, unit, (long) units[i] * unit))
              .toList();
      inodes.put("copy" + copy, fs.file("copy" + copy, (long) count * unit, extents));
    }
    ImagePlan plan = TestPlans.whole(disk, fs);
    assertThat(plan.regions().getFirst().problem()).isNull();
    Map<String, byte[]> files = files(store(plan), 0);
    for (Map.Entry<String, Long> each : inodes.entrySet()) {
      try (ByteSource file = fs.open(fs.inode(each.getValue()))) {
        assertThat(files.get(each.getKey())).isEqualTo(file.read(0, (int) file.size()));
      }
    }
  }

  @Test
  void copyOfAnUnreadableFileIsReadItself() throws IOException {
    FakeFileSystem fs = new FakeFileSystem(disk);
    byte[] data = Seeded.bytes(Seeded.random(), 600_000); // too much to read again for a hash
    Extent.Encoded source = new Extent.Encoded(0, 1000, 1, 0);
    Extent shared = new Extent(0, 590_000, Extent.Kind.ELSEWHERE, -1, source);
    Extent own = new Extent(590_000, 10_000, Extent.Kind.ELSEWHERE, -1);
    fs.setExtents(fs.unreadable("original", data.length), List.of(shared, own));
    fs.setExtents(fs.indirect("copy", data), List.of(shared, own));
    ImagePlan plan = TestPlans.whole(disk, fs);
    assertThat(plan.contents().sharing().copiesOf(0)).containsExactly(1);
    Fingerprint root = fileSystem(store(plan), 0).root().requireDirectory();
    DirectoryEntry copy =
        DirectoryObject.find(
            store.reader()::readObject, root, "copy".getBytes(StandardCharsets.UTF_8));
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    ContentBytes.copy(store.reader(), Objects.requireNonNull(copy).content(), content);
    assertThat(content.toByteArray()).isEqualTo(data);
  }

  @Test
  void refusedFilesLeaveRoomForOthers() throws IOException {
    FakeFileSystem fs = new FakeFileSystem(disk);
    for (int shift = 0; shift < 1000; shift++) {
      fs.file("shifted" + shift, 290_000, List.of(FakeFileSystem.plain(0, 290_000, shift)));
    }
    long small = fs.file("small", 5000, List.of(FakeFileSystem.plain(0, 5000, 295_000)));
    ImagePlan plan = TestPlans.whole(disk, fs);
    assertThat(plan.regions().getFirst().problem()).contains("far exceed the disk size");
    assertThat(plan.contents().count()).isEqualTo(11);
    assertThat(Objects.requireNonNull(plan.regions().getFirst().files()).contentOf().get(small))
        .isEqualTo(10);
  }

  @Test
  void computesTheSha256OfEveryContent() throws IOException {
    int large = 20 << 20; // more than the pipeline's buffers on two processors
    byte[] data = Seeded.bytes(Seeded.random(), large + 30 * CHUNK);
    System.arraycopy(data, 0, data, large, 5 * CHUNK);
    ByteSource source = new MemorySource("disk", data);
    FakeFileSystem fs = new FakeFileSystem(source);
    fs.file("large", large, List.of(FakeFileSystem.plain(0, large, 0)));
    fs.file("known start", 9 * CHUNK, List.of(FakeFileSystem.plain(0, 9 * CHUNK, large)));
    fs.file("known chunks", 3 * CHUNK, List.of(FakeFileSystem.plain(0, 3 * CHUNK, CHUNK)));
    fs.file(
        "holes",
        40 * CHUNK + 1,
        List.of(FakeFileSystem.plain(7 * CHUNK, 9 * CHUNK, large + 10 * CHUNK)));
    fs.indirect("indirect", Arrays.copyOfRange(data, large - 3 * CHUNK, large + 3 * CHUNK + 1));

    run(TestPlans.whole(source, fs));

    ObjectSource objects = store.reader()::readObject;
    DiskManifest stored = DiskManifest.get(objects, image.disks().getFirst());
    Map<String, byte[]> files = files(stored, 0);
    assertThat(files).hasSize(5);
    DirectoryObject.read(
        objects,
        fileSystem(stored, 0).root().requireDirectory(),
        entry -> {
          String name = new String(entry.name(), StandardCharsets.UTF_8);
          assertThat(ContentList.open(objects, entry.content().requireFingerprint()).sha256())
              .as(name)
              .isEqualTo(MessageDigests.sha256().digest(files.get(name)));
        });
  }

  @Test
  void excessiveHardLinksAreOmitted() throws IOException {
    FakeFileSystem fs = new FakeFileSystem(disk);
    long file = fs.file("file", 5, List.of(FakeFileSystem.plain(0, 5, 0)));
    fs.links(file, 2);
    long directory = 2;
    for (int depth = 0; depth < 500; depth++) {
      directory = fs.directory(directory, "d".repeat(200));
    }
    for (int name = 0; name < 600; name++) {
      fs.name(directory, "link" + name, file);
    }

    DiskManifest disk = store(TestPlans.whole(this.disk, fs));
    FileSystemManifest stored = fileSystem(disk, 0);

    assertThat(disk.partitions().getFirst().problem()).contains("hard links are too long");
    assertThat(stored.files()).isEqualTo(601);
    long[] kept = {0};
    HardLinks.read(
        store.reader()::readObject,
        stored.hardLinks(),
        group -> group.forEach(path -> kept[0] += path.length));
    assertThat(kept[0]).isBetween(30L << 20, 32L << 20);
  }
}
