package io.intarsia.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.IoSupplier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread that writes numbered blocks to a live image, and checks a random block after each. A
 * write that fails is repeated, so the disk must always be the result of the first n writes.
 */
final class WritingGuest {
  static final int BLOCK = 4096;

  /** Each written block begins with this, and then its number. */
  static final long MARK = 0x6775657374L;

  private static final long PACE_NANOS = 20_000_000;

  private final String name;
  private final IoSupplier<GuestDisk> connector;
  private final byte[] base;
  private final long seed;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private CompletableFuture<?> running = CompletableFuture.completedFuture(true);
  private volatile boolean isStopping;

  WritingGuest(String name, IoSupplier<GuestDisk> connector, byte[] base, long seed) {
    this.name = name;
    this.connector = connector;
    this.base = base.clone();
    this.seed = seed;
  }

  String name() {
    return name;
  }

  int acknowledged() {
    return acknowledged.get();
  }

  /** Connects, compares the whole disk, and starts to write. */
  void start() throws IOException {
    GuestDisk disk = connector.get();
    byte[] model = disk.read(0, base.length);
    assertHasWrites(model, acknowledged());
    isStopping = false;
    running = CompletableFuture.runAsync(() -> run(disk, model), Thread.ofPlatform()::start);
  }

  private void run(GuestDisk disk, byte[] model) {
    SplittableRandom reads = new SplittableRandom(seed);
    try (disk) {
      while (!isStopping) {
        int offset = apply(acknowledged() + 1, model);
        disk.write(offset, Arrays.copyOfRange(model, offset, offset + BLOCK));
        acknowledged.incrementAndGet();
        int at = reads.nextInt(model.length / BLOCK) * BLOCK;
        assertThat(Arrays.equals(disk.read(at, BLOCK), 0, BLOCK, model, at, at + BLOCK))
            .as("%s reads what it wrote at byte %d", name, at)
            .isTrue();
        LockSupport.parkNanos(PACE_NANOS);
      }
    } catch (IOException e) {
      throw new CompletionException(name + " got an I/O error", e);
    }
  }

  /** Returns the offset of the write. */
  private int apply(int number, byte[] disk) {
    SplittableRandom random = new SplittableRandom(seed + number);
    int offset = random.nextInt(disk.length / BLOCK) * BLOCK;
    byte[] block = new byte[BLOCK];
    random.nextBytes(block);
    ByteBuffer.wrap(block).putLong(MARK).putLong(number);
    System.arraycopy(block, 0, disk, offset, BLOCK);
    return offset;
  }

  /** Asserts that a copy of the disk has all writes up to a number, and no gap after it. */
  void assertHasWrites(byte[] found, int least) {
    byte[] model = base.clone();
    int most = acknowledged() + 1;
    for (int number = 0; number <= most; apply(++number, model)) {
      if (number >= least && Arrays.equals(found, model)) {
        return;
      }
    }
    throw new AssertionError(name + " lacks some of its first " + least + " writes");
  }

  /** Waits until some more writes have succeeded; fails if any request has failed. */
  void awaitWrites() {
    for (int goal = acknowledged() + 3; acknowledged() < goal; LockSupport.parkNanos(PACE_NANOS)) {
      running.getNow(null);
    }
  }

  /** Waits for the I/O error that follows the end of its server. */
  void awaitError() {
    assertThat(running.handle((_, failure) -> failure).join())
        .hasCauseInstanceOf(IOException.class);
  }

  void stop() {
    isStopping = true;
    running.join();
  }
}
