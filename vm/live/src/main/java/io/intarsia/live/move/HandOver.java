package io.intarsia.live.move;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.Move;
import io.intarsia.library.live.MovedDisk;
import io.intarsia.live.Moves;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One attempt to move the forwarded disks of a VM to this host. The owner commits while the VM
 * runs. Then this node holds the VM's requests, the owner commits the rest, and one transaction
 * changes the host of all disks. If that is not written, they go back to forwarding.
 */
final class HandOver implements AutoCloseable {
  /** The owner goes on after this, and the next commit waits for it. */
  private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(10);

  private final MoveContext node;
  private final List<IncomingDisk> disks;
  private final Duration longestHold;
  private final List<LiveRecord> before = new ArrayList<>();

  /** The disks must be forwarded to the same owner. */
  HandOver(MoveContext node, List<IncomingDisk> disks, Duration longestHold) {
    this.node = node;
    this.disks = disks;
    this.longestHold = longestHold;
  }

  /** Has the owner commit until the rest is as small as it will get. */
  void precopy() throws IOException {
    for (IncomingDisk disk : disks) {
      before.add(disk.refresh());
    }
    node.requireDatabase();
    for (LiveRecord live : before) {
      node.images().openBase(live.name()).close(); // loads what opening the disk will need
    }
    converge();
    node.requireWritableStore();
  }

  private void requireWholeVm() throws IOException {
    List<Long> ids = before.stream().map(LiveRecord::id).toList();
    for (LiveRecord live : before) {
      for (LiveRecord member : node.records().groupOf(live)) {
        if (!ids.contains(member.id())) {
          throw new IOException(
              "'%s' belongs to the same VM, and is not in use here".formatted(member.name()));
        }
      }
    }
  }

  private void converge() throws IOException {
    Convergence convergence =
        new Convergence(
            disks.stream().map(IncomingDisk::throttle).toList(), longestHold.dividedBy(3));
    while (!node.isStopping().get() && disks.stream().allMatch(IncomingDisk::isUsed)) {
      long start = System.nanoTime();
      boolean isCommitted = commit(NodeMessage.Type.COMMIT, COMMIT_TIMEOUT);
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      requireWholeVm(); // only now, since an unused disk leaves its group once it is committed
      if (convergence.isReachedAfter(took) && isCommitted) {
        return;
      }
      if (convergence.isSlowing()) {
        disks
            .getFirst()
            .logOnce(
                "slowing the VM of '%s' until it has moved, because it writes faster than host %s can commit"
                    .formatted(
                        before.getFirst().name(), MoveContext.home(before.getFirst()).host()));
      }
    }
  }

  /** Holds the requests, for longer than the limit only while a record's fate is unknown. */
  void finish() throws IOException {
    long start = System.nanoTime();
    long deadline = start + longestHold.toNanos();
    // Whichever thread sets it first decides whether the records are attempted.
    AtomicBoolean isDecided = new AtomicBoolean();
    disks.forEach(IncomingDisk::hold);
    try {
      for (IncomingDisk disk : disks) {
        disk.gate().drain(deadline);
      }
      if (!commit(NodeMessage.Type.LAST_COMMIT, Duration.ofNanos(deadline - System.nanoTime()))) {
        throw new IOException(
            "the last commit took more than %d s".formatted(longestHold.toSeconds()));
      }
      changeHost(deadline, isDecided);
    } finally {
      boolean isAttempted = isDecided.getAndSet(true);
      for (IncomingDisk disk : disks) {
        if (isAttempted) {
          disk.lookAgain(start);
        } else {
          disk.gate().resume();
        }
      }
    }
    Thread.ofVirtual().name("moved").start(this::tellOwner);
  }

  /** Lets the VM write at full speed again. */
  @Override
  public void close() {
    disks.forEach(disk -> disk.throttle().lift());
  }

  /** Returns false if the owner is still at it after the timeout. */
  private boolean commit(NodeMessage.Type type, Duration timeout) throws IOException {
    long start = System.nanoTime();
    try {
      send(type, timeout).orThrow();
      return true;
    } catch (IOException e) {
      if (System.nanoTime() - start < timeout.toNanos()) {
        throw e;
      }
      DebugLog.ignored("the owner has not finished its commit", e);
      return false;
    }
  }

  private NodeReply send(NodeMessage.Type type, Duration timeout) throws IOException {
    List<Long> ids = before.stream().map(LiveRecord::id).toList();
    return node.ask(before.getFirst(), NodeMessage.of(type, node.host().id(), ids), timeout);
  }

  private void changeHost(long deadlineNanos, AtomicBoolean isDecided) throws IOException {
    List<MovedDisk> moved =
        disks.stream().map(disk -> new MovedDisk(disk.live(), disk.size())).toList();
    IoAction lastChance =
        () -> {
          if (isDecided.getAndSet(true)) {
            throw new IOException("the hand-over was abandoned");
          }
        };
    FutureTask<Boolean> writing =
        new FutureTask<>(() -> {
          new Moves(node.library()).moveHere(moved, Move.HAND_OVER, lastChance);
          return true;
        });
    Thread.ofPlatform().daemon().name("hand-over").start(writing);
    try {
      writing.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
    } catch (TimeoutException | InterruptedException e) {
      throw new IOException("the database or the bucket is too slow", e);
    }
  }

  private void tellOwner() {
    try {
      send(NodeMessage.Type.MOVED, MoveContext.DISK_TIMEOUT);
    } catch (IOException e) {
      DebugLog.ignored("the former host will notice the hand-over by itself", e);
    }
  }
}
