package io.intarsia.mirror.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.Access;
import io.intarsia.store.Inserter;
import io.intarsia.store.SimilarChunk;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.gc.RootsSource;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.insert.Pipeline.Framing;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.range.RangeCache;
import io.intarsia.store.verify.RootCheck;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What readers download from a mirror whose index is mostly about other data. */
@Tag("slow")
class IndexDownloadTest {
  private static final int CHUNK_BYTES = 64 << 10;
  private static final KeySource KEY =
      () -> Secret.of("01".repeat(32).getBytes(StandardCharsets.US_ASCII));

  @TempDir Path mirror;
  @TempDir Path hosts;
  private final Random random = new Random(1);
  private final List<Fingerprint> disk = new ArrayList<>();
  private final List<Fingerprint> others = new ArrayList<>();
  private final Queue<Download> downloads = new ConcurrentLinkedQueue<>();

  private record Download(String file, int length) {}

  private MirrorSource countingSource() {
    InvocationHandler counting =
        (_, method, arguments) -> {
          if (method.getName().equals("read")) {
            downloads.add(new Download((String) arguments[0], (int) arguments[2]));
          }
          try {
            return method.invoke(new DirectorySource(mirror), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (MirrorSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {MirrorSource.class}, counting);
  }

  private interface Reading {
    void from(Store store) throws IOException;
  }

  /** Each night changes scattered chunks, half of them slightly. Returns the last night's root. */
  private Fingerprint create(boolean encrypts, int chunks, int nights) throws IOException {
    StoreBackend location = StoreBackend.of(mirror);
    try (Store store =
        encrypts
            ? Store.createEncrypted(location, StoreOptions.DEFAULT, KEY.secret()).store()
            : Store.create(location, StoreOptions.DEFAULT)) {
      Files.writeString(mirror.resolve(MirrorListing.LAST_RECORD), "0\n");
      try (Inserter inserter = store.inserter()) {
        for (int i = 1; i <= 1 << 16; i++) {
          others.add(put(inserter, ByteBuffer.allocate(4).putInt(i).array(), () -> null));
        }
        while (disk.size() < chunks) {
          disk.add(put(inserter, randomBytes(CHUNK_BYTES), () -> null));
        }
        inserter.seal();
      }
      for (int night = 0; night < nights; night++) {
        try (Inserter inserter = store.inserter()) {
          for (int at : random.ints(0, chunks).distinct().limit(chunks / 20).toArray()) {
            SimilarChunk old = new SimilarChunk(disk.get(at), CHUNK_BYTES);
            byte[] bytes = store.reader().readChunk(disk.get(at));
            byte[] change = randomBytes(random.nextBoolean() ? 4096 : CHUNK_BYTES);
            System.arraycopy(change, 0, bytes, 0, change.length);
            disk.set(at, put(inserter, bytes, () -> old));
          }
          inserter.seal();
        }
      }
      assertThat(store.parts().index().view().length()).isGreaterThan(IndexLayout.SMALL_BYTES);
      return root(store, disk);
    }
  }

  private byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static Fingerprint put(Inserter inserter, byte[] bytes, SimilarChunk.Source similar)
      throws IOException {
    Fingerprint fingerprint = inserter.fingerprints().ofChunk(bytes, 0, bytes.length);
    inserter.putChunk(fingerprint, bytes, 0, bytes.length, similar, Framing.ALONE);
    return fingerprint;
  }

  private static Fingerprint root(Store store, List<Fingerprint> chunks) throws IOException {
    try (Inserter inserter = store.inserter()) {
      ReferenceTable references = new ReferenceTable();
      chunks.forEach(references::chunk);
      Fingerprint root = inserter.putObject(StoredObject.of('T', references, new byte[1]));
      inserter.seal();
      return root;
    }
  }

  /** Opens the mirror with a host's cache, and counts the downloads from zero. */
  private void on(String host, Reading reading) throws IOException {
    downloads.clear();
    try (MirrorLocation location =
            MirrorLocation.open(
                countingSource(), _ -> hosts.resolve(host), Patience.INTERACTIVE, _ -> {});
        Store store = Store.open(location, Access.READ, KEY)) {
      reading.from(store);
    }
  }

  private static void read(Store store, List<Fingerprint> chunks) throws IOException {
    for (Fingerprint chunk : chunks) {
      byte[] bytes = store.reader().readChunk(chunk);
      assertThat(store.fingerprints().ofChunk(bytes, 0, bytes.length)).isEqualTo(chunk);
    }
  }

  private long bytes(String folder) {
    return downloads.stream()
        .filter(download -> download.file.startsWith(folder))
        .mapToLong(Download::length)
        .sum();
  }

  private void assertLittleIndex() {
    assertThat(bytes("index/")).isPositive().isLessThan(bytes("packs/") / 20);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAgedDiskNeedsLittleOfTheIndex(boolean encrypts) throws IOException {
    Fingerprint root = create(encrypts, 600, 12);
    on("copy", store -> read(store, disk));
    assertLittleIndex();

    on(
        "verify",
        store -> assertThat(RootCheck.run(store, root, 0, (_, _) -> {}).failure()).isNull());
    assertLittleIndex();

    Collections.shuffle(disk, random);
    on("guest", store -> read(store, disk.subList(0, 250)));
    assertLittleIndex();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requestsFitWhatIsRead(boolean encrypts) throws IOException {
    create(encrypts, 0, 0);
    on("one", store -> read(store, others.subList(0, 1)));
    assertThat(bytes(""))
        .as("the frame's slice, but not its pack's table of 2 MiB")
        .isLessThan(RangeCache.SLICE_BYTES + (200 << 10));

    on(
        "all",
        store -> {
          for (IndexSegment segment : store.parts().index().view().segments()) {
            segment.checkAll();
          }
        });
    assertThat(downloads).hasSizeLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCacheSurvivesUpdatesButDoesNotHideRepairs(boolean encrypts) throws IOException {
    create(encrypts, 8, 0);
    List<Path> files = new ArrayList<>();
    on(
        "host",
        store -> {
          read(store, disk);
          files.add(mirror.resolve(store.parts().index().view().segments().getFirst().key()));
          files.add(
              mirror.resolve(
                  PackLayout.key(store.reader().require(disk.getLast()).frame().pack())));
        });
    Files.writeString(mirror.resolve(MirrorListing.LAST_RECORD), "0"); // as each update does
    on("host", store -> read(store, disk));
    assertThat(downloads).isEmpty();

    byte[] intact = Files.readAllBytes(files.getFirst());
    for (int from : new int[] {0, 20_000}) { // the header, or only pages
      byte[] damaged = intact.clone();
      Arrays.fill(damaged, from, damaged.length - 40_000, (byte) 1);
      Files.write(files.getFirst(), damaged);
      assertThatThrownBy(() -> on("host" + from, store -> read(store, disk)))
          .isInstanceOf(DamagedException.class)
          .hasMessageContaining("rebuild index");
      Files.write(files.getFirst(), intact);
      on("host" + from, store -> read(store, disk));
    }

    byte[] pack = Files.readAllBytes(files.getLast());
    pack[pack.length - 1] ^= 1;
    Files.write(files.getLast(), pack);
    on("without a table", store -> read(store, disk));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReaderFollowsChunksAndBasesThatGcMoves(boolean encrypts) throws IOException {
    create(encrypts, 100, 4);
    List<Fingerprint> kept = disk.subList(0, 50);
    on(
        "host",
        store -> {
          List<Path> packs = new ArrayList<>();
          for (Fingerprint chunk : kept) {
            packs.add(mirror.resolve(PackLayout.key(store.reader().require(chunk).frame().pack())));
          }
          try (Store source = Store.open(StoreBackend.of(mirror), Access.WRITE, KEY)) {
            List<Fingerprint> roots = List.of(root(source, kept), root(source, others));
            Gc.run(source, () -> new RootsSource.Roots(roots, 0));
          }
          assertThat(packs).anyMatch(Files::notExists);
          read(store, kept);
        });
  }
}
