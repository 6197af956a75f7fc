package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.Polling;
import java.io.IOException;
import java.util.ArrayList;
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
 * The guest of a VM with two disks. Each step writes or zeroes a block of the next disk, flushes,
 * and checks a read. It moves from one {@link SimulatedVm} to the next.
 */
final class SimulatedGuest {
  /** Steps leave this block alone, so that they cannot hide a wrong write to it. */
  static final int QUIET_BLOCK = TwoNodes.BLOCKS - 1;

  private static final int BYTES = SimulatedVm.BLOCK_BYTES;

  private final TwoNodes nodes;
  private final Random random;
  private final Map<String, Long> sizes = new HashMap<>();

  /** The disks before the first of the {@link #steps}. No failure may take them further back. */
  private final Map<String, byte[]> committed = new HashMap<>();

  private final List<Step> steps = new ArrayList<>();
  private volatile int completed;
  private volatile boolean isPaused = true;
  private Future<?> running = CompletableFuture.completedFuture(true);
  private SimulatedVm vm;

  private record Step(int number, String disk, int block, int value) {
    void apply(Map<String, byte[]> disks) {
      byte[] bytes = Objects.requireNonNull(disks.get(disk));
      System.arraycopy(SimulatedVm.block(value), 0, bytes, block * BYTES, BYTES);
    }
  }

  SimulatedGuest(TwoNodes nodes, long seed) throws IOException {
    this.nodes = nodes;
    this.random = new Random(seed);
    this.vm = new SimulatedVm(nodes.first, TwoNodes.DISKS);
    nodes.copies.forEach((disk, bytes) -> {
      committed.put(disk, bytes.clone());
      sizes.put(disk, (long) bytes.length);
    });
  }

  SimulatedVm vm() {
    return vm;
  }

  /** The number of the last step that was flushed. */
  int completed() {
    return completed;
  }

  /** The guest must be paused. */
  void moveTo(SimulatedVm next) throws IOException {
    vm = next;
    for (String disk : TwoNodes.DISKS) {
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
        String disk = TwoNodes.DISKS.get(completed % 2);
        write(disk, random.nextInt(QUIET_BLOCK));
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

  /** One step. Other threads may call this only while the guest is paused. */
  void write(String disk, int block) throws IOException {
    int number = completed + 1;
    Step step = new Step(number, disk, block, number % 7 == 0 ? 0 : number);
    steps.add(step);
    vm.write(disk, block, step.value, nodes.copy(disk));
    completed = number;
  }

  boolean hasFailed() {
    return running.state() == Future.State.FAILED;
  }

  /** Waits for the current step, and throws if any has failed. */
  void pause() throws Exception {
    isPaused = true;
    running.get(5, TimeUnit.MINUTES);
  }

  /** Lets the guest write to both disks, and pauses it. */
  void work() throws Exception {
    int goal = completed + 4;
    if (isPaused) {
      resume();
    }
    Polling.eventually(() -> completed >= goal || hasFailed());
    pause();
  }

  /** Notes that the steps up to this one must survive the death of a host. Only while paused. */
  void setCommitted(int number) {
    while (!steps.isEmpty() && steps.getFirst().number <= number) {
      steps.removeFirst().apply(committed);
    }
  }

  /** Boots from whatever a takeover has left, which must be the result of one of the steps. */
  void recoverOn(SimulatedVm next) throws IOException {
    moveTo(next);
    for (String disk : TwoNodes.DISKS) {
      nodes.copies.put(disk, vm.read(disk, 0, nodes.copy(disk).length));
    }
    Map<String, String> matches = new HashMap<>();
    for (String step = "the last commit"; ; ) {
      List<String> equal =
          TwoNodes.DISKS.stream()
              .filter(disk -> Arrays.equals(committed.get(disk), nodes.copy(disk)))
              .toList();
      if (equal.equals(TwoNodes.DISKS)) {
        break;
      }
      for (String disk : equal) {
        matches.put(disk, step);
      }
      assertThat(steps)
          .withFailMessage("no step has both disks' contents; they are those of %s", matches)
          .isNotEmpty();
      step = "step " + steps.getFirst().number;
      steps.removeFirst().apply(committed);
    }
    steps.clear();
  }
}
