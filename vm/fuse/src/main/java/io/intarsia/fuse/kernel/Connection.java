package io.intarsia.fuse.kernel;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Serves a mount. Each thread reads a request and answers it, which is twice as fast as handing
 * requests over. They are platform threads, because reading the device blocks.
 */
final class Connection {
  private static final int MAX_REPORTED = 1000;

  private final int device;
  private final Requests requests;
  private final Problems problems;
  private final DiskServers servers;
  private final Set<Long> reported = new HashSet<>();
  private final List<Thread> threads = new ArrayList<>();

  Connection(int device, Requests requests, Problems problems, DiskServers servers) {
    this.device = device;
    this.requests = requests;
    this.problems = problems;
    this.servers = servers;
  }

  void start() {
    servers.started(this);
    for (int i = 1; i <= requests.threads(); i++) {
      threads.add(Thread.ofPlatform().name("fuse-" + i).daemon().start(this::serve));
    }
  }

  /** Waits until the kernel has no more requests, or for a time. */
  void awaitEnd(Duration limit) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.NANOSECONDS.convert(limit);
    for (Thread thread : threads) {
      thread.join(Duration.ofNanos(end - System.nanoTime()));
    }
  }

  boolean hasEnded() {
    return threads.stream().noneMatch(Thread::isAlive);
  }

  /** Closes the files that are still open. */
  void close() throws IOException {
    servers.stopping(this);
    try {
      requests.close();
    } finally {
      servers.stopped(this);
    }
  }

  private void serve() {
    try (Native system = new Native()) {
      Message message = new Message(system, device);
      while (true) {
        long length = message.receive();
        if (length == -Native.ENODEV) {
          return;
        }
        if (length > 0) {
          answer(message);
        }
      }
    }
  }

  private void answer(Message message) {
    try {
      if (message.operation() == Operation.INIT) {
        Handshake.answer(message, requests.capabilities());
        message.reply();
      } else if (requests.answer(message)) {
        message.reply();
      }
    } catch (ErrnoException e) {
      message.replyError(e.error());
    } catch (NoSuchVersionException e) {
      message.replyError(ErrnoException.ENOENT);
    } catch (IOException | RuntimeException | Error e) {
      DebugLog.failed("a FUSE request", e);
      report(message.node(), e);
      message.replyError(errorOf(e));
    }
  }

  private static int errorOf(Throwable e) {
    if (Errno.isFull(e)) {
      return ErrnoException.ENOSPC;
    }
    return e instanceof LibraryException ? ErrnoException.EOPNOTSUPP : ErrnoException.EIO;
  }

  /** Reports each file's error only once, since the kernel retries. */
  private void report(long node, Throwable e) {
    synchronized (reported) {
      if (reported.size() >= MAX_REPORTED) {
        reported.clear();
      }
      if (!reported.add(node)) {
        return;
      }
    }
    problems.report(requests.path(node), e);
  }
}
