package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Polling;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * The guest of a VM. Each step writes or zeroes blocks of the next disk, usually flushes, and
 * checks a read. It moves from one {@link SimulatedVm} to the next.
 */
final class SimulatedGuest {
  /** Steps leave this block alone, so that they cannot hide a wrong write to it. */
  static final int QUIET_BLOCK = TwoNodes.BLOCKS - 1;

  private static final int BYTES = SimulatedVm.BLOCK_BYTES;

  /** Enough for the journal to use the bucket. */
  private static final int LARGE_BLOCKS = 140;

  final List<String> disks;

  /** Off during migrations, which would spend their time slowing the guest. */
  volatile boolean hasLargeWrites;

  private final TwoNodes nodes;
  private final Random random;
  private final Map<String, Long> sizes = new HashMap<>();
  private final Map<String, GuestWrites> writes = new HashMap<>();
  private volatile int completed;
  private volatile boolean isPaused = true;
  private Future<?> running = CompletableFuture.completedFuture(true);
  private SimulatedVm vm;

  SimulatedGuest(TwoNodes nodes, List<String> disks, long seed) throws IOException {
    this.nodes = nodes;
    this.disks = disks;
    this.random = new Random(seed);
    this.vm = new SimulatedVm(nodes.first, disks);
    for (String disk : disks) {
      writes.put(disk, new GuestWrites(nodes.copy(disk)));
      sizes.put(disk, (long) nodes.copy(disk).length);
    }
  }

  SimulatedVm vm() {
    return vm;
  }

  /** The number of writes. */
  int completed() {
    return completed;
  }

  /** The guest must be paused. */
  void moveTo(SimulatedVm next) throws IOException {
    vm = next;
    for (String disk : disks) {
      assertThat(vm.size(disk)).as("the size of %s", disk).isEqualTo(sizes.get(disk));
    }
  }

  /** Returns the new size that a disk must have. */
  long grow(String disk) {
    return sizes.merge(disk, (long) BYTES, Long::sum);
  }

  void resume() {
    isPaused = false;
    FutureTask<Boolean> task = new FutureTask<>(this::run);
    running = task;
    Thread.ofPlatform().daemon().name("guest").start(task);
  }

  private boolean run() throws IOException, InterruptedException {
    try {
      while (!isPaused) {
        String disk = disks.get(completed % disks.size());
        int blocks = hasLargeWrites && random.nextInt(5) == 0 ? LARGE_BLOCKS : 1;
        int block = random.nextInt(QUIET_BLOCK + 1 - blocks);
        boolean isForced = writesOf(disk).isFlushed() && random.nextInt(4) == 0;
        write(disk, block, blocks, isForced);
        if (random.nextInt(3) > 0) {
          flush(disk);
        }
        int at = random.nextInt(TwoNodes.BLOCKS - 8) * BYTES;
        assertThat(vm.read(disk, at, 8 * BYTES))
            .withFailMessage("wrong data after step %d, in %s near byte %d", completed, disk, at)
            .isEqualTo(Arrays.copyOfRange(nodes.copy(disk), at, at + 8 * BYTES));
        Thread.sleep(50);
      }
    } catch (IOException e) {
      if (!vm.hasEnded()) {
        throw e;
      }
    }
    return true;
  }

  /** Writes and flushes a block. Only while paused. */
  void write(String disk, int block) throws IOException {
    writeWithoutFlush(disk, block);
    flush(disk);
  }

  /** Only while paused. */
  void writeWithoutFlush(String disk, int block) throws IOException {
    write(disk, block, 1, false);
  }

  private void write(String disk, int block, int blocks, boolean isForced) throws IOException {
    int number = completed + 1;
    byte[] bytes = new byte[blocks * BYTES];
    if (number % 7 != 0) {
      new Random(number).nextBytes(bytes);
    }
    writesOf(disk).add(block * BYTES, bytes);
    vm.put(disk, block * BYTES, bytes, isForced);
    System.arraycopy(bytes, 0, nodes.copy(disk), block * BYTES, bytes.length);
    if (isForced) {
      writesOf(disk).setFlushed();
    }
    completed = number;
  }

  /** As QEMU does before it ends or migrates. Only while paused. */
  void flush() throws IOException {
    for (String disk : disks) {
      flush(disk);
    }
  }

  private void flush(String disk) throws IOException {
    if (!writesOf(disk).isFlushed()) {
      vm.flush(disk);
      writesOf(disk).setFlushed();
    }
  }

  private GuestWrites writesOf(String disk) {
    return Objects.requireNonNull(writes.get(disk));
  }

  boolean hasFailed() {
    return running.state() == Future.State.FAILED;
  }

  /** Waits for the current step, and throws if any has failed. */
  void pause() throws Exception {
    isPaused = true;
    running.get(5, TimeUnit.MINUTES);
  }

  /** Lets the guest write to all disks, and pauses it. */
  void work() throws Exception {
    int goal = completed + 4;
    if (isPaused) {
      resume();
    }
    Polling.eventually(() -> completed >= goal || hasFailed());
    pause();
  }

  /** Boots from whatever a takeover has left, which must have every flushed write. */
  void recoverOn(SimulatedVm next) throws IOException {
    moveTo(next);
    for (String disk : disks) {
      byte[] found = vm.read(disk, 0, nodes.copy(disk).length);
      writesOf(disk).assertSurvivedIn(disk, found);
      nodes.copies.put(disk, found);
      writes.put(disk, new GuestWrites(found));
    }
  }
}
