package io.intarsia.maintain.patch;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.work.Futures;
import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Works on several images at once, each after its ancestors. */
final class Jobs {
  private Jobs() {}

  /**
   * Starts the images in their order, as far as their ancestors allow. A failure or an interrupt
   * interrupts the other jobs, and waits for their cleanup.
   *
   * @param ancestors only those that come earlier in the order count
   */
  static void run(
      List<String> order,
      IoFunction<String, List<String>> ancestors,
      int limit,
      IoConsumer<String> job)
      throws IOException {
    record Waiting(String image, Set<String> needs) {}
    List<Waiting> waiting = new ArrayList<>();
    Set<String> earlier = new HashSet<>();
    for (String image : order) {
      Set<String> needs = new HashSet<>(ancestors.apply(image));
      needs.retainAll(earlier);
      waiting.add(new Waiting(image, needs));
      earlier.add(image);
    }
    Set<String> done = new HashSet<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(limit, Thread.ofPlatform().name("patch-", 0).factory())) {
      CompletionService<String> jobs = new ExecutorCompletionService<>(threads);
      try {
        for (int running = 0; running > 0 || !waiting.isEmpty(); running--) {
          for (var all = waiting.iterator(); running < limit && all.hasNext(); ) {
            Waiting next = all.next();
            if (done.containsAll(next.needs)) {
              all.remove();
              running++;
              var _ =
                  jobs.submit(() -> {
                    job.accept(next.image);
                    return next.image;
                  });
            }
          }
          List<Future<String>> finished = new ArrayList<>();
          Waits.await("the images' updates", () -> finished.add(jobs.take()));
          done.add(Futures.await(finished.getFirst()));
        }
      } finally {
        threads.shutdownNow();
      }
    }
  }
}
