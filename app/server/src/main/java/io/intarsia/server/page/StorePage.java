package io.intarsia.server.page;

import io.intarsia.server.http.Entrance;
import io.intarsia.server.job.Job;
import io.intarsia.server.job.JobWork;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The store's usage and health, for administrators. */
final class StorePage {
  private static final int JOBS = 5;
  private static final double EVERYTHING = 100;

  private StorePage() {}

  static void show(Visit visit) throws IOException {
    List<Job> jobs = visit.jobs().list(visit.user());
    visit.show(
        "Store",
        "store.jte",
        Map.of(
            "store",
            StoreState.of(visit.library(), Instant.now()),
            "running",
            jobs.stream().filter(job -> !job.isFinished()).limit(JOBS).map(ShownJob::of).toList(),
            "failed",
            jobs.stream().filter(job -> job.error() != null).limit(JOBS).map(ShownJob::of).toList(),
            "care",
            List.of(last(jobs, "gc"), last(jobs, "verify"), last(jobs, "optimize")),
            "key",
            FormKey.random()));
  }

  static void run(Visit visit) throws IOException {
    String kind = visit.part("work");
    JobWork work =
        switch (kind) {
          case "gc" ->
              (library, progress) -> {
                library.gc(false, progress);
                return null;
              };
          case "verify" ->
              (library, progress) -> {
                library.verify(false, EVERYTHING, progress);
                return null;
              };
          case "optimize" ->
              (library, progress) -> {
                library.optimize(List.of(), false, progress);
                return null;
              };
          default -> throw Entrance.nothingAt(visit.request());
        };
    visit.library().stats(); // rejects non-administrators before a job is created
    Job job = visit.jobs().start(visit.user(), kind, "", visit.form("key"), work);
    visit.redirect(Address.of("jobs", job.id()));
  }

  /** The last successful job of a kind. */
  private static MaintenanceTask last(List<Job> jobs, String kind) {
    return new MaintenanceTask(
        kind,
        jobs.stream()
            .filter(job -> job.kind().equals(kind) && job.isFinished() && job.error() == null)
            .findFirst()
            .map(ShownJob::of)
            .orElse(null));
  }
}
