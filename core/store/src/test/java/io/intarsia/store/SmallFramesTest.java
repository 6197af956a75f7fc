package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.insert.Pipeline.Framing;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Versions of a large file whose chunks have a frame each. */
class SmallFramesTest {
  private static final int CHUNK = Samples.SMALL.chunkSize();
  private static final int COUNT = 40;

  @TempDir Path temporary;
  private Path directory = Path.of("");
  private final Random random = new Random(5);
  private final List<byte[]> first = new ArrayList<>();
  private final List<byte[]> second = new ArrayList<>();
  private final List<byte[]> third = new ArrayList<>();
  private final Map<Fingerprint, List<byte[]>> versions = new LinkedHashMap<>();
  private final RootsSource all = () -> new RootsSource.Roots(List.copyOf(versions.keySet()), 0);

  @BeforeEach
  void create() throws IOException {
    directory = temporary.resolve("store");
    Store.create(directory, Samples.SMALL).close();
    for (int i = 0; i < COUNT; i++) {
      byte[] bytes = new byte[CHUNK];
      random.nextBytes(bytes);
      first.add(bytes);
      second.add(Samples.like(bytes, random));
      third.add(Samples.like(second.getLast(), random));
    }
  }

  private Fingerprint checkIn(List<byte[]> chunks, List<byte[]> bases) throws IOException {
    try (Store store = Store.open(directory, Access.WRITE);
        Inserter inserter = store.inserter()) {
      List<Fingerprint> fingerprints = chunks.stream().map(Samples::fingerprint).toList();
      for (int i = 0; i < chunks.size(); i++) {
        SimilarChunk old = new SimilarChunk(Samples.fingerprint(bases.get(i)), 1 << 20);
        inserter.putChunk(fingerprints.get(i), chunks.get(i), 0, CHUNK, () -> old, Framing.ALONE);
      }
      Fingerprint root = inserter.putObject(Samples.object('F', List.of(), fingerprints));
      inserter.seal();
      store.commit(inserter, _ -> versions.put(root, chunks));
      return root;
    }
  }

  private void assertSmall(List<byte[]> chunks, byte codec) throws IOException {
    try (Store store = Store.open(directory, Access.READ)) {
      for (byte[] chunk : chunks) {
        FrameId frame = store.reader().require(Samples.fingerprint(chunk)).frame();
        assertThat(frame.plainLength()).isEqualTo(CHUNK);
        assertThat(frame.codec()).isEqualTo(codec);
        assertThat(store.reader().readFrame(frame)).isEqualTo(chunk);
      }
    }
  }

  private static PackId packOf(Store store, List<byte[]> chunks) throws IOException {
    return store.reader().require(Samples.fingerprint(chunks.getFirst())).frame().pack();
  }

  private void assertIntact() throws IOException {
    assertThat(Verify.run(StoreBackend.of(directory), VerifyOptions.full(), (_, _) -> {}).damaged())
        .isEmpty();
  }

  @Test
  void readsCountTheWholeFrameAndTheDeltaBase() throws IOException {
    checkIn(first, first);
    checkIn(second, first);
    try (Store store = Store.open(directory, Access.READ)) {
      Fingerprint chunk = Samples.fingerprint(second.getFirst());
      FrameId delta = store.reader().require(chunk).frame();
      List<IoAction> reads =
          List.of(
              () -> store.reader().readChunk(chunk, 0, new byte[1], 0, 1),
              () -> store.reader().readFrame(delta));
      for (IoAction read : reads) {
        long stored = WorkCounter.STORE_BYTES.total();
        long plain = WorkCounter.FRAME_BYTES.total();
        read.run();
        assertThat(WorkCounter.STORE_BYTES.total() - stored)
            .isEqualTo(delta.storedLength() + CHUNK);
        assertThat(WorkCounter.FRAME_BYTES.total() - plain).isEqualTo(2L * CHUNK);
      }
    }
  }

  @Test
  void storesDeltaOnlyIfItSavesHalf() throws IOException {
    checkIn(first, first);
    List<byte[]> rewritten = new ArrayList<>();
    for (byte[] chunk : first.subList(0, 4)) {
      byte[] part = new byte[CHUNK * 6 / 10];
      random.nextBytes(part);
      rewritten.add(chunk.clone());
      System.arraycopy(part, 0, rewritten.getLast(), 0, part.length);
    }
    checkIn(second, first);
    checkIn(rewritten, second);
    assertSmall(first, PackLayout.STORED);
    assertSmall(second, PackLayout.PREFIXED);
    assertSmall(rewritten, PackLayout.STORED);
  }

  @Test
  void gcKeepsFramesSmallWhenItMovesThemAndReplacesTheirBases() throws IOException {
    Fingerprint oldest = checkIn(first, first);
    checkIn(second.subList(0, 10), first);
    checkIn(third.subList(0, 10), second);
    checkIn(first.subList(20, 22), first);
    versions.remove(oldest);
    boolean secondIsBase;
    try (Store store = Store.open(directory, Access.WRITE)) {
      secondIsBase = packOf(store, second).compareTo(packOf(store, third)) < 0;
      assertThat(Gc.run(store, all).rewrittenPacks()).isGreaterThan(1);
    }
    assertSmall(first.subList(20, 22), PackLayout.STORED);
    // The version whose pack has the lower ID becomes the base, and pack IDs are random.
    assertSmall((secondIsBase ? second : third).subList(0, 10), PackLayout.STORED);
    assertSmall((secondIsBase ? third : second).subList(0, 10), PackLayout.PREFIXED);
    assertIntact();
  }

  @Test
  void parityRepairsABaseAndItsDelta() throws IOException {
    checkIn(first, first);
    checkIn(second, first);
    try (Store store = Store.open(directory, Access.READ)) {
      for (byte[] chunk : List.of(first.get(3), second.get(3))) {
        FrameId frame = store.reader().require(Samples.fingerprint(chunk)).frame();
        Path pack = directory.resolve(PackLayout.key(frame.pack()));
        byte[] bytes = Files.readAllBytes(pack);
        bytes[(int) frame.offset() + 5] ^= 1;
        Files.delete(pack);
        Files.write(pack, bytes);
      }
    }
    assertSmall(second, PackLayout.PREFIXED);
  }
}
