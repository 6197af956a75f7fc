package io.intarsia.server.start;

import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.server.page.Paginated;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Lists the backups of each VM, starting with those that need attention. */
final class BackupsPage {
  private static final int PAGE_SIZE = 50;

  private BackupsPage() {}

  static void show(Visit visit) throws IOException {
    var nightly = visit.library().backups().latestRuns();
    DueTimes due = new DueTimes(nightly, visit.library().backups()::runsOn);
    var vms =
        visit.library().backups().list().stream()
            .sorted(Comparator.comparing(vm -> due.state(vm) == BackupStatus.State.GOOD))
            .toList();
    Paginated<BackupStatus> shown = Paginated.of(visit, vms, PAGE_SIZE);
    Nights nights = Nights.of(visit.library(), shown.items(), Instant.now());

    var values = new HashMap<String, Object>(Map.of("vms", shown, "nights", nights));
    values.put("nightly", nightly);
    values.put("mirrors", visit.library().backups().mirrors());
    values.put("running", RunProgress.watch(visit, nightly, RunProgress.partialRuns(visit)));
    visit.show("Backups", "backups.jte", values);
  }
}
