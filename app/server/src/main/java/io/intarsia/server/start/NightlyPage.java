package io.intarsia.server.start;

import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.page.Shown;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** One run of the nightly job. The library shows it only to its user and to administrators. */
final class NightlyPage {
  private NightlyPage() {}

  static void show(Visit visit) throws IOException {
    String id = visit.part("run");
    BackupRecords records = visit.library().backups();
    // Histories are large, and most visits are for a latest run.
    List<String> hosts =
        records.latestRuns().stream()
            .sorted(Comparator.comparing(run -> !run.id().equals(id)))
            .map(NightlyRun::host)
            .distinct()
            .toList();
    for (String host : hosts) {
      List<NightlyRun> runs = records.runsOn(host);
      for (NightlyRun run : runs) {
        if (run.id().equals(id)) {
          RunProgress.watch(visit, List.of(run), List.of());
          String title = "Nightly job on " + Shown.name(host);
          visit.show(title, "nightly-run.jte", Map.of("run", run, "runs", runs));
          return;
        }
      }
    }
    throw RequestGate.nothingAt(visit.request());
  }
}
