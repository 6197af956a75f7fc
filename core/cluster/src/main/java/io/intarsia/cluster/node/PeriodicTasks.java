package io.intarsia.cluster.node;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.cluster.database.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Runs a node's periodic tasks, each on its own thread. Thread-safe. */
final class PeriodicTasks implements AutoCloseable {
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  private final Map<String, Semaphore> triggers = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();

  synchronized void begin(String name, Duration interval, Task work) {
    Semaphore trigger = triggers.computeIfAbsent(name, _ -> new Semaphore(0));
    threads.add(
        Thread.ofVirtual()
            .name("node-" + name)
            .start(() -> {
              try {
                while (!Thread.currentThread().isInterrupted()) {
                  Thread.sleep(MIN_INTERVAL);
                  trigger.tryAcquire(
                      interval.minus(MIN_INTERVAL).toMillis(), TimeUnit.MILLISECONDS);
                  trigger.drainPermits();
                  attempt(work);
                }
              } catch (InterruptedException e) {
                return;
              }
            }));
  }

  /** Runs work whose failure is harmless. */
  static void attempt(Task work) {
    try {
      work.run();
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("a periodic task of the node failed", e);
      return; // it is retried soon, and the node's state shows the problem
    }
  }

  /** Schedules the next run early. */
  void soon(String name) {
    Semaphore trigger = triggers.get(name);
    if (trigger != null && trigger.availablePermits() == 0) {
      trigger.release();
    }
  }

  /** Processes all items concurrently and waits, ignoring failures. */
  static <T> void each(List<T> all, IoConsumer<T> work) {
    List<Thread> threads = new ArrayList<>();
    for (T one : all) {
      threads.add(Thread.ofVirtual().start(() -> attempt(() -> work.accept(one))));
    }
    for (Thread thread : threads) {
      if (!Waits.untilInterrupted(thread::join)) {
        return;
      }
    }
  }

  @Override
  public synchronized void close() {
    threads.forEach(Thread::interrupt);
  }
}
