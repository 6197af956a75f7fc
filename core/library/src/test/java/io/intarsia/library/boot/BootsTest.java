package io.intarsia.library.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.cache.CacheLimit;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootsTest {
  private static final int CHUNK = 16 << 10;
  private static final int CHUNKS = 400;
  private static final int READS = 40;
  private static final ImageReference IMAGE = new ImageReference("image", null);

  @TempDir private Path temporary;
  private Path store = Path.of("");
  private final byte[] disk = new byte[CHUNKS * CHUNK];

  @BeforeEach
  void checkIn() throws IOException {
    store = temporary.resolve("store");
    new Random(40).nextBytes(disk);
    try (Library library =
        Libraries.create(store, new StoreOptions(CHUNK, 16 * CHUNK, 64L * CHUNK, 1))) {
      checkIn(library);
    }
  }

  private void checkIn(Library library) throws IOException {
    Path file = Files.write(temporary.resolve("disk"), disk);
    library.checkIn(CheckInRequest.of(file, "image"), Progress.none());
  }

  /** Reads one block of every tenth chunk, in random order. */
  private void simulateBoot(Library library) throws IOException {
    List<Integer> chunks =
        new ArrayList<>(IntStream.range(0, READS).mapToObj(i -> i * CHUNKS / READS).toList());
    Collections.shuffle(chunks, new Random(41));
    BootRecorder recorder = new BootRecorder(System.nanoTime(), disk.length);
    try (ByteSource opened = RecordedDisk.of(library.openDisk(IMAGE, 0), recorder)) {
      for (int chunk : chunks) {
        opened.read((long) chunk * CHUNK, BootTrace.BLOCK_BYTES);
      }
    }
    LocalServices.of(library).boots().keep(IMAGE, recorder.trace());
  }

  private List<FrameId> bootFrames() throws IOException {
    try (Workspace workspace = new Workspace(store, KeySource.NONE)) {
      ChunkReader reader = workspace.store().reader();
      Set<FrameId> frames = new LinkedHashSet<>();
      for (Fingerprint chunk :
          BootChunks.of(workspace, List.of(VersionFinder.version(workspace, IMAGE).version()))) {
        Place place = Objects.requireNonNull(reader.locate(chunk));
        frames.add(place.frame());
      }
      return List.copyOf(frames);
    }
  }

  @Test
  void bootDataIsRepackedInReadOrder() throws IOException {
    try (Library library = Libraries.open(store)) {
      simulateBoot(library);
    }
    assertThat(bootFrames()).hasSizeGreaterThan(20);
    try (Library library = Libraries.open(store)) {
      library.optimize(List.of(), false, Progress.none());
    }
    assertThat(bootFrames()).hasSizeLessThan(5).isSorted();
    try (Library library = Libraries.open(store);
        ByteSource opened = library.openDisk(IMAGE, 0)) {
      assertThat(opened.read(0, disk.length)).isEqualTo(disk);
      assertThat(library.optimize(List.of(), false, Progress.none()).gc().rewrittenPacks())
          .isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTraceIsDecodedOnlyIfTheReadCacheKeepsIt(boolean isOn)
      throws IOException, InterruptedException {
    Files.writeString(
        store.resolve("read-cache-size"), Long.toString(isOn ? 1 << 30 : CacheLimit.OFF));
    BootTrace trace =
        new BootTrace(List.of(new BootTrace.Run(0, disk.length / BootTrace.BLOCK_BYTES)));
    try (Library library = Libraries.open(store)) {
      long before = WorkCounter.FRAME_BYTES.total();
      LocalServices.of(library).boots().load(IMAGE, trace);
      double decoded = WorkCounter.FRAME_BYTES.total() - before;
      assertThat(decoded / disk.length).isCloseTo(isOn ? 1 : 0, Offset.offset(0.05));
    }
  }

  @Test
  void repairTakesTheChunksOfLostPacksFromTheReadCache() throws IOException, InterruptedException {
    Files.writeString(store.resolve("read-cache-size"), Long.toString(1 << 30));
    try (Library library = Libraries.open(store)) {
      var whole = new BootTrace.Run(0, disk.length / BootTrace.BLOCK_BYTES);
      LocalServices.of(library).boots().load(IMAGE, new BootTrace(List.of(whole)));
    }
    List<Path> packs;
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      packs = files.filter(file -> file.toFile().length() > 32 * CHUNK).sorted().toList();
    }
    Files.delete(packs.get(0));
    Files.write(packs.get(1), new byte[(int) Files.size(packs.get(1))]);

    try (Library library = Libraries.open(store)) {
      var result = library.repair(List.of(), KeySource.NONE, Progress.none());
      assertThat(result.damaged()).isEmpty();
      assertThat(result.restored()).isEqualTo(result.lost()).isGreaterThan(64);
    }
    FileTrees.delete(store.resolve("read-cache"));
    try (Library library = Libraries.open(store);
        ByteSource opened = library.openDisk(IMAGE, 0)) {
      assertThat(opened.read(0, disk.length)).isEqualTo(disk);
    }
  }

  /** No frame has unneeded data, but each is in another part of its pack. */
  @Test
  void scatteredSmallFramesOfABootAreBroughtTogether() throws IOException {
    store = temporary.resolve("small-frames");
    try (Library library =
        Libraries.create(store, new StoreOptions(CHUNK, CHUNK, 100L * CHUNK, 1))) {
      checkIn(library);
      simulateBoot(library);
      assertThat(bootFrames().stream().map(FrameId::pack).distinct()).hasSizeGreaterThan(3);

      library.optimize(List.of(), false, Progress.none());

      assertThat(bootFrames().stream().map(FrameId::pack).distinct()).hasSize(1);
      assertThat(library.optimize(List.of(), false, Progress.none()).gc().rewrittenPacks())
          .isZero();
    }
  }

  @Test
  void newVersionInheritsThePreviousBootTrace() throws IOException {
    try (Library library = Libraries.open(store)) {
      simulateBoot(library);
      BootTrace trace = LocalServices.of(library).boots().trace(IMAGE);
      disk[100]++;
      checkIn(library);
      assertThat(LocalServices.of(library).boots().trace(new ImageReference("image", 2)).runs())
          .hasSize(READS)
          .isEqualTo(trace.runs());
    }
  }

  /** The next version uses the trace until it has one of its own. */
  @Test
  void gcDeletesATraceThatNoVersionUses() throws IOException {
    try (Library library = Libraries.open(store)) {
      simulateBoot(library);
      disk[100]++;
      checkIn(library);
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      library.remove(new ImageReference("image", 1), false);
      library.gc(false, Progress.none());
      assertThat(LocalServices.of(library).boots().trace(IMAGE).runs()).hasSize(READS);
      library.remove(new ImageReference("image", 2), false);
      library.gc(false, Progress.none());
      assertThat(LocalServices.of(library).serviceFiles().list("boot/")).isEmpty();
    }
  }
}
