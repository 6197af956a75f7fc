package io.intarsia.server.alert;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.notify.Alert;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the nightly jobs that have failed or have stopped running. */
public final class NightlyAlerts {
  /** Covers the timer's random delay of up to two hours. */
  private static final Duration MAX_DELAY = Duration.ofHours(4);

  private static final int MAX_REASONS = 3;

  private NightlyAlerts() {}

  /**
   * Each cause lasts until a run succeeds or starts, respectively. A host without VMs may have been
   * retired, so only a recent failure counts there.
   *
   * @param latest from {@link io.intarsia.library.backup.BackupRecords#latestRuns}
   */
  static List<Alert> of(List<NightlyRun> latest, List<BackupStatus> vms, Instant now) {
    Map<String, Alert> byJob = new LinkedHashMap<>();
    for (NightlyRun run : latest) {
      List<BackupStatus> own =
          run.isCurrent(latest) ? vms.stream().filter(run::isOnHostOf).toList() : List.of();
      boolean isRecent = run.updated().isAfter(now.minus(BackupStatus.USUAL_MAX_AGE));
      // Without a timer, the run may have been a single one on a host that uses 'backup'.
      boolean isExpected =
          own.stream().anyMatch(vm -> run.next() != null || !vm.tried().isAfter(run.updated()));
      boolean hasActiveHost =
          !own.isEmpty()
              && latest.stream()
                  .anyMatch(it -> it.host().equals(run.host()) && !isOverdue(it, now));
      String started = Times.withZone(run.started());
      if (isExpected && isOverdue(run, latest, now)) {
        String text = "has not run the nightly job since " + started + ". Check its timer.";
        byJob.putIfAbsent(run.qualifiedJob(), alert(run, "overdue", text));
      } else if (run.state().isFailure() && (isRecent || isExpected || hasActiveHost)) {
        String text =
            "started the nightly job on "
                + started
                + ", which "
                + run.summary()
                + "."
                + reasons(run);
        byJob.putIfAbsent(run.qualifiedJob(), alert(run, "failed", text));
      }
    }
    return List.copyOf(byJob.values());
  }

  /** Why steps have failed, except for backups, which have their own alerts. */
  private static String reasons(NightlyRun run) {
    return run.failures().stream()
        .filter(step -> run.state() == NightlyRun.State.FAILED && step.vm() == null)
        .filter(step -> !step.message().isEmpty())
        .limit(MAX_REASONS)
        .map(step -> " " + step.name() + ": " + step.message() + ".")
        .collect(Collectors.joining());
  }

  /**
   * Whether a job's next run is late. A further job on a host has an unknown schedule, such as once
   * a week, unless the packaged timer starts it.
   *
   * @param latest the latest runs of all jobs, including this one
   */
  public static boolean isOverdue(NightlyRun run, List<NightlyRun> latest, Instant now) {
    boolean isFurtherJob =
        !run.isDefaultJob()
            && run.next() == null
            && latest.stream()
                .anyMatch(
                    it -> it.host().equals(run.host()) && it.started().isAfter(run.started()));
    return !isFurtherJob && isOverdue(run, now);
  }

  private static boolean isOverdue(NightlyRun latest, Instant now) {
    if (latest.state() == NightlyRun.State.RUNNING) {
      return false;
    }
    Instant next = latest.next();
    if (next == null) {
      return now.isAfter(latest.started().plus(BackupStatus.USUAL_MAX_AGE));
    }
    // The timer waits for a run that is still active.
    return now.isAfter((next.isAfter(latest.updated()) ? next : latest.updated()).plus(MAX_DELAY));
  }

  private static Alert alert(NightlyRun run, String cause, String text) {
    return new Alert(
        Alert.Kind.NIGHTLY,
        run.where() + " " + cause,
        run.where(),
        text,
        // Notifications do not encode the page's path, and a client chooses the ID.
        run.id().matches("\\w+") ? List.of("nightly", run.id()) : List.of("jobs"),
        "intarsia backups --run " + ShellQuoting.of(run.id()));
  }
}
