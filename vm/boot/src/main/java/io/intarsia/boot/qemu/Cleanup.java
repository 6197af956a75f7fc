package io.intarsia.boot.qemu;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Closes resources in reverse order, all of them, even in an interrupted thread. */
public final class Cleanup implements AutoCloseable {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  /** Opens something that takes over the resources, or closes them if that fails. */
  public static <T> T orClose(IoFunction<Cleanup, T> opening) throws IOException {
    Cleanup cleanup = new Cleanup();
    try {
      return opening.apply(cleanup);
    } catch (IOException | RuntimeException e) {
      try (cleanup) {
        throw e;
      }
    }
  }

  public <T extends AutoCloseable> T add(T resource) {
    resources.push(resource);
    return resource;
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = false;
    Exception first = null;
    while (!resources.isEmpty()) {
      interrupted |= Thread.interrupted();
      try {
        resources.pop().close();
      } catch (Exception e) {
        DebugLog.event("cannot clean up after a VM: {}", e);
        first = first == null ? e : first;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (first != null) {
      throw first instanceof IOException known ? known : new IOException(first);
    }
  }
}
