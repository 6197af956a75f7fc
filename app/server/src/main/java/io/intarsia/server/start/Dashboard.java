package io.intarsia.server.start;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.LogEntry;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.server.page.BackgroundTasks;
import io.intarsia.server.page.Bar;
import io.intarsia.server.page.JobView;
import io.intarsia.server.page.Usage;
import io.intarsia.server.page.Visit;
import io.intarsia.server.start.Nights.Outcome;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures below the alerts of the start page.
 *
 * @param usage null unless the user is an administrator
 */
public record Dashboard(
    @Nullable Usage usage, List<Bar> nights, List<JobView> running, List<LogEntry> activity) {
  private static final int ROWS = 7;
  private static final int MANY_IMAGES = 200;
  private static final RecentlyUsed<Object, List<Bar>> NIGHTS = new RecentlyUsed<>(8);

  /** Null while it is being computed. With many images, the alerts wait only briefly. */
  static @Nullable Dashboard await(Visit visit, HealthCheck checkup) throws IOException {
    int millis = checkup.images() < MANY_IMAGES ? 1000 : 150;
    return BackgroundTasks.await(
        visit, Dashboard.class, "figures", millis, () -> of(visit, checkup));
  }

  private static Dashboard of(Visit visit, HealthCheck checkup) throws IOException {
    StoreUse use = checkup.use();
    var running = visit.jobs().list(visit.user()).stream().filter(job -> !job.isFinished());
    // the bars change only with a new night, or with an attempt for a VM that this user sees
    List<Object> key = new ArrayList<>(List.of(Nights.evening(Instant.now())));
    for (BackupStatus vm : checkup.vms()) {
      key.add(Arrays.asList(vm.uuid(), vm.image(), vm.tried(), vm.lastGood(), vm.failed()));
    }
    return new Dashboard(
        use == null || visit.user().isLimited() ? null : Usage.of(visit.library().stats(), use),
        NIGHTS.get(List.of(visit.library().directory(), key), () -> nights(visit, checkup.vms())),
        running.limit(ROWS).map(JobView::of).toList(),
        Activity.latest(visit.library(), ROWS));
  }

  /** For each of the last nights, newest first, how many VMs were backed up. */
  private static List<Bar> nights(Visit visit, List<BackupStatus> vms) throws IOException {
    Nights nights = Nights.of(visit.library(), vms, Instant.now());
    List<List<Outcome>> strips = vms.stream().map(nights::of).toList();
    List<Bar> bars = new ArrayList<>();
    for (int i = nights.dates().size() - 1; i >= 0 && bars.size() < ROWS; i--) {
      int night = i;
      List<Outcome> all = strips.stream().map(strip -> strip.get(night)).toList();
      int due = all.size() - Collections.frequency(all, Outcome.NONE);
      int failed = Collections.frequency(all, Outcome.FAILED);
      int missed = Collections.frequency(all, Outcome.MISSED);
      int warned = Collections.frequency(all, Outcome.WARNED);
      int good = due - failed - missed - warned;
      String text =
          (failed == 0 ? "" : failed + " failed, ")
              + (missed == 0 ? "" : missed + " missed, ")
              + (warned == 0 ? "" : warned + " with warnings, ");
      if (due > 0) {
        bars.add(
            new Bar(nights.dates().get(i).toString(), null, good, due, text + good + " succeeded"));
      }
    }
    return bars;
  }
}
