package io.intarsia.backup.libvirt;

import io.intarsia.bytes.work.Futures;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.concurrent.FutureTask;

/**
 * Defers an interrupt until some work is complete. Killing {@code virsh} does not stop the daemon,
 * whose change could then take effect after the cleanup that was meant to undo it.
 */
public final class Uninterrupted {
  private Uninterrupted() {}

  /** Work that has its own timeout. */
  @FunctionalInterface
  public interface Work {
    void run() throws IOException;
  }

  /** Runs the work even if this thread is already interrupted, and keeps the interrupt status. */
  public static void run(Work work) throws IOException {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          work.run();
          return null;
        });
    Futures.join(Thread.ofPlatform().daemon().start(task));
    Threads.await(task); // a completed task ignores the interrupt status
  }
}
