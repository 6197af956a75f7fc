package io.intarsia.live.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent requests to different parts of the same blocks. */
class SharedBlocksTest {
  private static final byte[] NO_KEY = {};
  private static final int SIZE = 600_001;
  private static final int PART = 700;
  private static final int THREADS = 4;
  private static final int REQUESTS = 400;

  @TempDir Path directory = Path.of("");

  @Test
  void keepsConcurrentWritesDuringCommits() throws Exception {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    byte[] model = new byte[SIZE];
    try (LayeredDisk disk = open(SIZE, new MemorySource("base", new byte[0]));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Boolean>> clients = new ArrayList<>();
      for (int i = 0; i < THREADS; i++) {
        clients.add(threads.submit(client(disk, model, i, new Random(seed + i))));
      }
      while (!clients.stream().allMatch(Future::isDone)) {
        LayerStack sealed = disk.seal();
        byte[] snapshot = sealed.read(0, SIZE);
        disk.rebase(new MemorySource("base", snapshot), sealed);
      }
      for (Future<Boolean> client : clients) {
        assertThat(client.get()).isTrue();
      }
      assertThat(disk.read(0, SIZE)).isEqualTo(model);
    }
  }

  private LayeredDisk open(long size, ByteSource base) throws IOException {
    LayeredDisk.create(directory, size, NO_KEY);
    return LayeredDisk.open(directory, 0, base, NO_KEY);
  }

  /** Uses every {@link #THREADS}th part, starting at {@code index}. */
  private static Callable<Boolean> client(
      LayeredDisk disk, byte[] model, int index, Random random) {
    return () -> {
      for (int i = 0; i < REQUESTS; i++) {
        int part = random.nextInt(SIZE / PART / THREADS) * THREADS + index;
        int from = part * PART + random.nextInt(PART);
        int to = from + random.nextInt((part + 1) * PART - from);
        if (random.nextInt(4) == 0) {
          Arrays.fill(model, from, to, (byte) 0);
          disk.zero(from, to - from);
        } else {
          byte[] bytes = new byte[to - from];
          random.nextBytes(bytes);
          System.arraycopy(bytes, 0, model, from, bytes.length);
          disk.write(from, bytes, 0, bytes.length);
        }
        if (random.nextInt(20) == 0) {
          disk.flush();
        }
        byte[] expected = Arrays.copyOfRange(model, part * PART, (part + 1) * PART);
        assertThat(disk.read((long) part * PART, PART)).isEqualTo(expected);
      }
      return true;
    };
  }

  /**
   * One write stalls while reading the rest of its block, and others change that block meanwhile.
   */
  @Test
  void serializesWritesToTheSameBlock() throws Exception {
    byte[] model = new byte[8192];
    Arrays.fill(model, (byte) 1);
    BlockingSource base = new BlockingSource(model);
    try (LayeredDisk disk = open(8192, base);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> first = threads.submit(writer(disk, 4000, 200));
      base.reached.await();
      Future<?> second = threads.submit(writer(disk, 5000, 100));
      Future<?> zero =
          threads.submit(() -> {
            disk.zero(0, 4096);
            return true;
          });
      Thread.sleep(50);
      assertThat(first.isDone() || second.isDone() || zero.isDone()).isFalse();
      base.released.countDown();
      first.get(1, TimeUnit.MINUTES);
      second.get(1, TimeUnit.MINUTES);
      zero.get(1, TimeUnit.MINUTES);
      Arrays.fill(model, 0, 4096, (byte) 0);
      Arrays.fill(model, 4096, 4200, (byte) 2);
      Arrays.fill(model, 5000, 5100, (byte) 2);
      assertThat(disk.read(0, 8192)).isEqualTo(model);
    }
  }

  /** The read begins before the seal adds a layer, and still uses the old base and layer. */
  @Test
  void rebaseWaitsForAReadFromBeforeTheSeal() throws Exception {
    byte[] model = new byte[8192];
    BlockingSource base = new BlockingSource(model.clone());
    try (LayeredDisk disk = open(8192, base);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Arrays.fill(model, 4096, 8192, (byte) 2);
      disk.write(4096, model, 4096, 4096);
      Future<byte[]> read = threads.submit(() -> disk.read(0, 8192));
      base.reached.await();
      LayerStack sealed = disk.seal();
      FutureTask<Boolean> rebase =
          new FutureTask<>(() -> {
            disk.rebase(new MemorySource("new base", model), sealed);
            return true;
          });
      Thread rebasing = Thread.ofPlatform().start(rebase);
      while (rebasing.isAlive() && rebasing.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
      base.released.countDown();
      assertThat(read.get()).isEqualTo(model);
      assertThat(rebase.get()).isTrue();
    }
  }

  private static Callable<Boolean> writer(LayeredDisk disk, int offset, int length) {
    byte[] twos = new byte[length];
    Arrays.fill(twos, (byte) 2);
    return () -> {
      disk.write(offset, twos, 0, length);
      return true;
    };
  }

  /** Blocks reads until it is released. */
  private static final class BlockingSource implements ByteSource {
    private final ByteSource bytes;
    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    BlockingSource(byte[] bytes) {
      this.bytes = new MemorySource("base", bytes);
    }

    @Override
    public long size() {
      return bytes.size();
    }

    @Override
    public String description() {
      return bytes.description();
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      byte[] old = bytes.read(offset, length);
      reached.countDown();
      try {
        released.await();
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      System.arraycopy(old, 0, target, targetOffset, length);
    }

    @Override
    public void close() {}
  }
}
