package io.intarsia.boot.network;

import io.intarsia.bytes.debug.DebugLog;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The threads of a network, and the resources whose closing ends them. Thread-safe. */
final class Background implements Closeable {
  private final List<Closeable> resources = new ArrayList<>();
  private boolean closed;

  @FunctionalInterface
  interface Task {
    void run() throws IOException, InterruptedException;
  }

  static Thread start(Task task) {
    return Thread.ofPlatform().daemon().name("guest-network").start(() -> run(task));
  }

  private static void run(Task task) {
    try {
      task.run();
    } catch (IOException | InterruptedException e) {
      DebugLog.event("a thread of the guest's network has ended: {}", e);
    }
  }

  /** Closes the resource at once if this is closed. */
  synchronized <T extends Closeable> T own(T resource) {
    resources.add(resource);
    if (closed) {
      close();
    }
    return resource;
  }

  synchronized void release(Closeable resource) {
    resources.remove(resource);
    run(resource::close);
  }

  synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.copyOf(resources).forEach(this::release);
  }
}
