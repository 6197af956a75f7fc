package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Seeded;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks stay open for a long time while other processes change the store. */
@Tag("slow")
class DiskSessionTest {
  private static final Duration MINUTE = Duration.ofMillis(20);
  private static final long TIMEOUT_NANOS = 20_000_000_000L;
  private static final int SIZE = 2_000_000;
  private static final int IMAGES = 3;
  private static final int ROUNDS = 4;

  @TempDir private Path temporary;
  private final Random random = Seeded.fixed();
  private final DiskSession session = new DiskSession(MINUTE);
  private KeySource keys = KeySource.NONE;
  private Path store = Path.of("");

  private Library create(boolean encrypted) throws IOException {
    store = temporary.resolve("store");
    StoreOptions options = StoreOptions.ofChunkSize(16 << 10);
    Library library;
    if (encrypted) {
      Secret secret = Secret.of(TestKeys.hexadecimal(1));
      keys = () -> secret;
      library = Libraries.createEncrypted(store, options, secret).library();
    } else {
      library = Libraries.create(store, options);
    }
    library.changeSettings(settings -> settings.withUndeleteDays(0));
    return library;
  }

  private void checkIn(Library library, String name, byte[] disk) throws IOException {
    library.checkIn(
        CheckInRequest.of(Files.write(temporary.resolve(name), disk), name), Progress.none());
    library.close(); // gc skips data written by an open session
  }

  private ByteSource open(String name) throws IOException {
    return OpenDisk.open(new Workspace(store, keys), session, new ImageReference(name, null), 0);
  }

  /** Closes the library afterwards, as a command does, so that no session remains. */
  private static void runGc(Library library) throws IOException {
    library.gc(false, Progress.none());
    library.close();
  }

  private long packBytes() throws IOException {
    try (Stream<Path> files = Files.walk(store.resolve("packs"))) {
      return files
          .map(Path::toFile)
          .filter(file -> file.isFile())
          .mapToLong(file -> file.length())
          .sum();
    }
  }

  private void awaitPackBytes(long atMost) throws Exception {
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (packBytes() > atMost) {
      assertThat(System.nanoTime()).as("%s > %s", packBytes(), atMost).isLessThan(end);
      Thread.sleep(10);
    }
  }

  @Test
  void openDiskDoesNotPinDataOfOtherVersions() throws Exception {
    byte[] disk = Seeded.disk(random, SIZE);
    try (Library library = create(false)) {
      checkIn(library, "kept", disk);
      long keptPackBytes = packBytes();
      checkIn(library, "gone", Seeded.disk(random, SIZE));
      try (ByteSource opened = open("kept")) {
        opened.read(0, SIZE / 2);
        library.remove(new ImageReference("gone", 1), false);
        runGc(library);
        awaitPackBytes(keptPackBytes);
        assertThat(opened.read(0, SIZE)).isEqualTo(disk);
      }
    }
  }

  @Test
  void openDiskPinsItsOwnVersion() throws Exception {
    byte[] disk = Seeded.disk(random, SIZE);
    try (Library library = create(false)) {
      checkIn(library, "gone", disk);
      try (ByteSource opened = open("gone")) {
        library.remove(new ImageReference("gone", 1), false);
        for (int i = 0; i < 3; i++) {
          runGc(library);
          Thread.sleep(5 * MINUTE.toMillis());
        }
        assertThat(opened.read(0, SIZE)).isEqualTo(disk);
      }
      runGc(library);
      assertThat(packBytes()).isZero();
    }
  }

  /** Each image has one version at a time, which readers verify while its data is repacked. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsCorrectlyWhileTheStoreIsRewritten(boolean encrypted) throws Exception {
    byte[][] disks = new byte[IMAGES][];
    AtomicBoolean done = new AtomicBoolean();
    AtomicLong reads = new AtomicLong();
    try (Library library = create(encrypted);
        ExecutorService threads = Executors.newFixedThreadPool(IMAGES)) {
      List<Future<?>> readers = new ArrayList<>();
      for (int i = 0; i < IMAGES; i++) {
        disks[i] = Seeded.disk(random, SIZE);
        checkIn(library, "image-" + i, disks[i]);
      }
      for (int i = 0; i < IMAGES; i++) {
        ByteSource opened = open("image-" + i);
        byte[] disk = disks[i];
        Random offsets = new Random(random.nextLong());
        readers.add(
            threads.submit(() -> {
              try (opened) {
                while (!done.get()) {
                  int from = offsets.nextInt(SIZE);
                  int length = offsets.nextInt(Math.min(200_000, SIZE - from));
                  assertThat(opened.read(from, length))
                      .isEqualTo(Arrays.copyOfRange(disk, from, from + length));
                  reads.incrementAndGet();
                  Thread.sleep(1);
                }
              }
              return null;
            }));
      }
      try {
        for (int round = 1; round <= ROUNDS; round++) {
          change(library, round, disks[random.nextInt(IMAGES)]);
          if (encrypted && round % 2 == 0) {
            library.rotateKey();
            library.reencrypt(Progress.none());
          }
        }
        library.remove(new ImageReference("other", ROUNDS), false);
        runGc(library);
        long before = reads.get();
        awaitPackBytes(maxPackBytes(disks));
        assertThat(reads.get()).isGreaterThan(before);
      } finally {
        done.set(true);
      }
      for (Future<?> reader : readers) {
        reader.get();
      }
    }
  }

  /** Adds a version that shares much data with another image, and removes its predecessor. */
  private void change(Library library, int round, byte[] original) throws IOException {
    byte[] disk = original.clone();
    int at = random.nextInt(SIZE / 2);
    System.arraycopy(Seeded.disk(random, SIZE / 3), 0, disk, at, SIZE / 3);
    checkIn(library, "other", disk);
    if (round > 1) {
      library.remove(new ImageReference("other", round - 1), false);
    }
    if (random.nextBoolean()) {
      library.optimize(List.of(), false, Progress.none());
    } else {
      runGc(library);
    }
    library.close();
  }

  /** Returns the size of a store with only these disks, plus the slack that gc may leave. */
  private long maxPackBytes(byte[][] disks) throws IOException {
    Path measured = store;
    try (Library fresh = Libraries.create(temporary.resolve("fresh"), 16 << 10)) {
      for (int i = 0; i < disks.length; i++) {
        checkIn(fresh, "image-" + i, disks[i]);
      }
      store = temporary.resolve("fresh");
      return packBytes() * 21 / 20;
    } finally {
      store = measured;
    }
  }
}
