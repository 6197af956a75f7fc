package io.intarsia.server.start;

import io.intarsia.library.history.LogEntry;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.alert.HealthCheck;
import io.intarsia.server.page.ImagesPage;
import io.intarsia.server.page.NextSteps;
import io.intarsia.server.page.Paginated;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The start page: what needs the user's attention, the dashboard, and its full activity log. */
final class StartPage {
  private static final int PAGE_SIZE = 100;

  private StartPage() {}

  static void show(Visit visit) throws IOException {
    String kind = visit.value("kind");
    // Released URLs such as /?label=team refer to the image list.
    for (String query : kind.isEmpty() ? List.of("label", "sort", "from") : List.<String>of()) {
      if (!visit.value(query).isEmpty()) {
        ImagesPage.show(visit);
        return;
      }
    }
    HealthCheck checkup = HealthCheck.of(visit.library(), visit.jobs(), Instant.now());
    NextSteps steps = new NextSteps(visit.library().overview().statuses());
    List<AlertGroup> groups = AlertGroup.of(checkup.alerts());
    for (AlertGroup group : groups) {
      if (group.kind().word().equals(kind)) {
        visit.show(
            group.headline(),
            "alerts.jte",
            Map.of("alerts", Paginated.of(visit, group.all(), PAGE_SIZE), "steps", steps));
        return;
      }
    }
    List<String> failures = NotificationsPage.failures(visit);
    String title =
        !groups.isEmpty() || !failures.isEmpty()
            ? "Needs attention"
            : checkup.images() == 0 ? "Welcome" : "All is well";
    Map<String, Object> values =
        new HashMap<>(
            Map.of("checkup", checkup, "groups", groups, "failures", failures, "steps", steps));
    values.put("mayNotify", NotificationsPage.isFor(visit.user()));
    try {
      var nightly = visit.library().backups().latestRuns();
      values.put("running", RunProgress.watch(visit, nightly, RunProgress.partialRuns(visit)));
      values.put("counts", ImagesPage.counts(visit, ""));
      values.put("hasCloud", visit.library().cloudOffers(List.of()).hasCloud());
      values.put("dashboard", Dashboard.await(visit, checkup));
    } catch (IOException e) {
      values.put("problem", Failure.of(e).message()); // the alerts matter most in a damaged store
    }
    visit.show(title, "start.jte", values);
  }

  static void showActivity(Visit visit) throws IOException {
    List<LogEntry> log = Activity.of(visit.library());
    visit.show("Activity", "activity.jte", Map.of("log", Paginated.of(visit, log, PAGE_SIZE)));
  }
}
