package io.intarsia.live.move;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.live.client.Requester;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Executes the requests that another node forwards. A write is executed at most once, and never
 * after the session has ended, so a delayed or replayed one cannot undo a later one. Thread-safe.
 */
final class ForwardingSession {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** A write that waited longer would keep its session from ending, and so block reads. */
  private static final Duration JOURNAL_WAIT = Duration.ofSeconds(5);

  static final NodeReply ENDED = NodeReply.of(NodeReply.Status.TRY_AGAIN, "the session has ended");

  private final long id = RANDOM.nextLong();
  private final WritableDisk disk;

  /** Shared by writes, and exclusive to end the session. */
  private final ReentrantReadWriteLock writing = new ReentrantReadWriteLock();

  /** The numbers of the writes that have overtaken number {@link #next}. */
  private final Set<Long> early = new HashSet<>();

  private long next;
  private volatile boolean hasEnded;
  private volatile long usedNanos = System.nanoTime();

  /** Takes ownership of the disk. */
  ForwardingSession(WritableDisk disk) {
    this.disk = disk;
  }

  long id() {
    return id;
  }

  Duration idleTime() {
    return Duration.ofNanos(System.nanoTime() - usedNanos);
  }

  NodeReply execute(NodeMessage request) throws IOException {
    if (request.session() != id) {
      return ENDED;
    }
    usedNanos = System.nanoTime();
    try {
      if (request.type() != NodeMessage.Type.READ) {
        return change(request);
      }
      int length = Math.clamp(request.length(), 0, NodeMessage.MAX_DATA_BYTES);
      return NodeReply.done(0, disk.read(request.offset(), length));
    } catch (IOException e) {
      if (hasEnded) {
        return ENDED;
      }
      throw e;
    }
  }

  private NodeReply change(NodeMessage request) throws IOException {
    writing.readLock().lock();
    try {
      if (hasEnded || !isFirst(request.number())) {
        return ENDED;
      }
      if (request.type() == NodeMessage.Type.WRITE) {
        disk.write(request.offset(), request.data(), 0, request.data().length);
      } else {
        disk.zero(request.offset(), request.length());
      }
      // The VM would outlive the loss of this host, and never learn of the lost write.
      long deadline = System.nanoTime() + JOURNAL_WAIT.toNanos();
      Requester.run(() -> System.nanoTime() - deadline > 0, disk::flush);
      return NodeReply.DONE;
    } catch (Requester.GoneException e) {
      return NodeReply.of(NodeReply.Status.TRY_AGAIN, "a write is waiting for the journal");
    } finally {
      writing.readLock().unlock();
    }
  }

  private synchronized boolean isFirst(long number) {
    boolean isFirst = number >= next && early.add(number);
    while (early.remove(next)) {
      next++;
    }
    return isFirst;
  }

  /** Waits for the writes in progress, and closes the disk. */
  void end() throws IOException {
    writing.writeLock().lock();
    try {
      hasEnded = true;
    } finally {
      writing.writeLock().unlock();
    }
    disk.close();
  }
}
