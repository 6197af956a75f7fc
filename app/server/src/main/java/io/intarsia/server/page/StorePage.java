package io.intarsia.server.page;

import io.intarsia.command.table.CommandType;
import io.intarsia.server.api.CommandWork;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.job.Job;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The store's usage and health, for administrators. */
final class StorePage {
  private StorePage() {}

  static void show(Visit visit) throws IOException {
    List<Job> jobs = visit.jobs().list(visit.user());
    visit.show(
        "Store",
        "store.jte",
        Map.of(
            "store",
            StoreState.of(visit),
            "care",
            List.of(last(jobs, "gc"), last(jobs, "verify"), last(jobs, "optimize")),
            "key",
            FormKey.random()));
  }

  static void run(Visit visit) throws IOException {
    String kind = visit.part("work");
    if (!CommandType.isMaintenance(kind)) {
      throw RequestGate.nothingAt(visit.request());
    }
    visit.library().stats(); // rejects non-administrators before a job is created
    Job job = visit.jobs().start(visit.user(), kind, "", visit.form("key"), CommandWork.of(kind));
    visit.redirect(PageUrl.of("jobs", job.id()));
  }

  /** The last finished job of a kind on the whole store. */
  private static MaintenanceTask last(List<Job> jobs, String kind) {
    return new MaintenanceTask(
        kind,
        jobs.stream()
            .filter(job -> job.kind().equals(kind) && job.isFinished() && job.object().isEmpty())
            .findFirst()
            .map(JobView::of)
            .orElse(null));
  }
}
