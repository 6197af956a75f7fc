package io.intarsia.live.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.file.SparseFile;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayeredDiskTest {
  private static final int DISKS = Integer.getInteger("intarsia.disks", 3);
  private static final int STEPS = 150;

  @TempDir Path directory = Path.of("");

  /**
   * Writes, zeroes, reads, flushes, commits and reopens, in random order and with random lengths.
   */
  @Test
  void matchesTheModelUnderRandomRequests() throws IOException {
    long first = Long.getLong("intarsia.seed", 1);
    for (long seed = first; seed < first + DISKS; seed++) {
      System.out.println("intarsia.seed=" + seed);
      DiskModel model = new DiskModel(directory.resolve(Long.toString(seed)), new Random(seed));
      for (int i = 0; i < STEPS; i++) {
        model.step();
      }
      model.reopen();
      model.close();
    }
    assertThat(directory).isNotEmptyDirectory();
  }

  @ParameterizedTest(name = "encrypted: {0}")
  @ValueSource(booleans = {false, true})
  void copiesAheadOfFlushedAppendsWithoutChangingTheDisk(boolean isEncrypted) throws IOException {
    Random random = new Random(1);
    byte[] key = new byte[isEncrypted ? BlockCipher.KEY_BYTES : 0];
    random.nextBytes(key);
    byte[] model = new byte[(1 << 20) + 100];
    random.nextBytes(model);
    MemorySource base = new MemorySource("base", model.clone());
    LayeredDisk.create(directory, model.length, key);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, key)) {
      write(disk, model, 100_000, 5000, random); // the copy must stop here
      long newBits = 0;
      for (int at = 0; at < model.length; at += 3000) {
        byte[] before = Files.readAllBytes(directory.resolve("0/blocks"));
        write(disk, model, at, Math.min(3000, model.length - at), random);
        disk.flush();
        newBits += Arrays.equals(before, Files.readAllBytes(directory.resolve("0/blocks"))) ? 0 : 1;
        assertThat(Arrays.mismatch(disk.read(0, model.length), model)).isEqualTo(-1);
      }
      assertThat(newBits).as("flushes of 256 new blocks that needed a second sync").isLessThan(20);
    }
  }

  /** An open base would keep its version from garbage collection for as long as a server runs. */
  @Test
  void closesTheBaseIfALayerIsMissing() {
    AtomicInteger closings = new AtomicInteger();
    ByteSource base =
        new ForwardingSource(new MemorySource("base", new byte[0])) {
          @Override
          public void read(long offset, byte[] target, int targetOffset, int length) {}

          @Override
          public void close() {
            closings.incrementAndGet();
          }
        };
    assertThatIOException().isThrownBy(() -> LayeredDisk.open(directory, 0, base, new byte[0]));
    assertThatIOException()
        .isThrownBy(
            () -> LayeredDisk.openSealed(directory, 0, 1, base, LayerKeys.fixed(new byte[0])));
    assertThat(closings).hasValue(2);
  }

  @Test
  void keepsWritesWhoseSyncsWereSkipped() throws IOException {
    byte[] noKey = {};
    byte[] model = new byte[1 << 20];
    MemorySource base = new MemorySource("base", new byte[0]);
    LayeredDisk.create(directory, model.length, noKey);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      disk.skipSyncs();
      write(disk, model, 5000, 70_000, new Random(1));
      disk.flush();
      assertThat(disk.seal().read(0, model.length)).isEqualTo(model);
    }
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      assertThat(disk.read(0, model.length)).isEqualTo(model);
    }
  }

  /** Such data is left by a power failure, or by a copy that has filled the holes. */
  @Test
  void freesDataWithoutBitsWhenOpened() throws IOException {
    byte[] noKey = {};
    byte[] model = new byte[(1 << 20) + 100];
    MemorySource base = new MemorySource("base", new byte[0]);
    LayeredDisk.create(directory, model.length, noKey);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      write(disk, model, 1 << 16, 1 << 16, new Random(1));
    }
    try (SparseFile data = SparseFile.open(directory.resolve("0/data-0"))) {
      data.write(0, model, 0, model.length);
    }
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      assertThat(disk.read(0, model.length)).isEqualTo(model);
    }
    assertThat(LayeredDisk.writtenBytes(directory)).isEqualTo(1 << 16);
  }

  /** Writes from a direct buffer, as the NBD server does. */
  private static void write(LayeredDisk disk, byte[] model, int offset, int length, Random random)
      throws IOException {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    disk.write(offset, ByteBuffer.allocateDirect(length + 7).put(7, bytes).position(7));
    System.arraycopy(bytes, 0, model, offset, length);
  }

  /** Block status requests query a disk in many small ranges. */
  @Test
  void seekStopsAtTheEndOfTheRange() throws IOException {
    byte[] noKey = {};
    int size = 1 << 20;
    int[] queries = {0};
    MemorySource bytes = new MemorySource("base", new byte[size]);
    ForwardingSource base =
        new ForwardingSource(bytes) {
          @Override
          public void read(long offset, byte[] target, int at, int length) throws IOException {
            bytes.read(offset, target, at, length);
          }

          @Override
          public long nextHole(long offset) {
            queries[0]++;
            return size;
          }
        };
    LayeredDisk.create(directory, size, noKey);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      for (int at = 0; at < size; at += 8192) {
        disk.write(at, new byte[] {1}, 0, 1);
      }
      for (int at = 0; at < size; at += 8192) {
        assertThat(disk.seek(false, at, at + 8192)).isEqualTo(at + 8192);
      }
    }
    assertThat(queries[0]).isEqualTo(size / 8192);
  }

  /** Version 1 layers have no log; the first process that opens them creates it. */
  @Test
  void opensLayersOfVersion1() throws IOException {
    byte[] noKey = {};
    MemorySource base = new MemorySource("base", new byte[0]);
    LayeredDisk.create(directory, 10_000, noKey);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      disk.write(5000, new byte[] {7}, 0, 1);
    }
    Files.delete(directory.resolve("0/unflushed"));
    Path blocks = directory.resolve("0/blocks");
    byte[] header = Files.readAllBytes(blocks);
    byte[] current = header.clone();
    header[8] = 1;
    LittleEndian.put64(header, 24, TwinCrc.of(header, 0, 24));
    Files.write(blocks, header);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, noKey)) {
      assertThat(disk.read(5000, 1)).containsExactly(7);
    }
    assertThat(Files.readAllBytes(blocks)).isEqualTo(current);
  }

  @Test
  void aCommitBehindAStalledWriteLetsOtherWritesPass() throws Exception {
    CompletableFuture<Boolean> stalled = new CompletableFuture<>();
    CompletableFuture<Boolean> outage = new CompletableFuture<>();
    byte[] model = new byte[1 << 20];
    ForwardingSource base =
        new ForwardingSource(new MemorySource("base", model.clone())) {
          @Override
          public void read(long offset, byte[] target, int targetOffset, int length) {
            stalled.complete(true);
            outage.join();
            Arrays.fill(target, targetOffset, targetOffset + length, (byte) 0);
          }
        };
    LayeredDisk.create(directory, model.length, new byte[0]);
    try (LayeredDisk disk = LayeredDisk.open(directory, 0, base, new byte[0])) {
      write(disk, model, 0, 4096, new Random(1));
      FutureTask<LayerStack> seal = new FutureTask<>(disk::seal);
      try {
        Future<Boolean> _ = startWrite(disk, model, 5000, 1);
        stalled.join();
        Thread commit = Thread.ofPlatform().start(seal);
        while (commit.isAlive() && LockSupport.getBlocker(commit) == null) {
          Thread.onSpinWait();
        }
        startWrite(disk, model, 1 << 16, 4096).get(1, TimeUnit.MINUTES);
      } finally {
        outage.complete(true);
      }
      assertThat(seal.get().read(0, model.length)).isEqualTo(model);
    }
  }

  private static Future<Boolean> startWrite(LayeredDisk disk, byte[] model, int at, int length) {
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          write(disk, model, at, length, new Random(at));
          return true;
        });
    Thread.ofPlatform().start(task);
    return task;
  }
}
