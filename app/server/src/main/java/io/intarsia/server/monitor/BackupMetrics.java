package io.intarsia.server.monitor;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.backup.NightlyRun;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prometheus metrics for the backups and checks of each VM, and for the nightly jobs. */
final class BackupMetrics implements MultiCollector {
  private final LibraryServices library;
  private List<BackupStatus> lastKnown = List.of();
  private List<NightlyRun> lastKnownRuns = List.of();

  /**
   * @param library opened with an administrator's permissions
   */
  BackupMetrics(LibraryServices library) {
    this.library = library;
  }

  @Override
  public MetricSnapshots collect() {
    Map<Labels, Double> good = new HashMap<>();
    Map<Labels, Double> errors = new HashMap<>();
    Map<Labels, Double> failed = new HashMap<>();
    Map<Labels, Double> checked = new HashMap<>();
    Map<Labels, Double> results = new HashMap<>();
    // Two users may report the same VM. A series must be unique, so the worse value wins.
    for (BackupStatus vm : list()) {
      Labels labels = Labels.of("vm", vm.vm(), "uuid", vm.uuid(), "host", vm.host());
      GoodBackup backup = vm.lastGood();
      good.merge(labels, backup == null ? Double.POSITIVE_INFINITY : age(backup.time()), Math::max);
      failed.merge(labels, vm.failed() ? 1.0 : 0.0, Math::max);
      for (BackupCheck check : vm.allChecks()) {
        Labels kind = labels.add("check", BackupCheck.text(check.kind()));
        checked.merge(kind, age(check.time()), Math::max);
        results.merge(kind, severity(check.outcome()), Math::max);
      }
      BackupError error = vm.lastError();
      if (error != null) {
        errors.merge(labels, secondsSince(error.time()), Math::min);
      }
    }
    Map<Labels, Double> jobsFailed = new HashMap<>();
    Map<Labels, Double> jobAges = new HashMap<>();
    List<NightlyRun> runs = runs();
    for (NightlyRun run : runs) {
      if (run.isCurrent(runs)) {
        Labels labels = Labels.of("host", run.host(), "config", run.job()); // 'job' is reserved
        jobsFailed.put(labels, run.needsAttention() ? 1.0 : 0.0);
        jobAges.put(labels, age(run.started()));
      }
    }
    return MetricSnapshots.of(
        gauge("intarsia_nightly_failed", "1 if the latest run of a nightly job failed", jobsFailed),
        gauge("intarsia_nightly_age_seconds", "Time since a nightly job last started", jobAges),
        gauge(
            "intarsia_backup_age_seconds",
            "Age of a VM's last good backup; +Inf if none or unknown",
            good),
        gauge("intarsia_backup_check_age_seconds", "Age of a VM's last check, by kind", checked),
        gauge(
            "intarsia_backup_check_result", "Check result: 0 passed, 1 unknown, 2 failed", results),
        gauge("intarsia_backup_error_age_seconds", "Age of a VM's last backup error", errors),
        gauge("intarsia_backup_failed", "1 if the latest attempt to back up a VM failed", failed));
  }

  /** While the store cannot be read, the last known backups keep aging. */
  private synchronized List<BackupStatus> list() {
    try {
      lastKnown = library.backups().list();
      return lastKnown;
    } catch (IOException e) {
      DebugLog.ignored("cannot read the backups for the metrics", e);
      return lastKnown;
    }
  }

  private synchronized List<NightlyRun> runs() {
    try {
      lastKnownRuns = library.backups().latestRuns();
      return lastKnownRuns;
    } catch (IOException e) {
      DebugLog.ignored("cannot read the nightly runs for the metrics", e);
      return lastKnownRuns;
    }
  }

  /** A time in the future must not look recent, or an alert on its age would never fire. */
  private static double age(Instant time) {
    return time.isAfter(Instant.now().plus(BackupStatus.MAX_CLOCK_SKEW))
        ? Double.POSITIVE_INFINITY
        : secondsSince(time);
  }

  private static double secondsSince(Instant time) {
    return (double) Math.max(0, Duration.between(time, Instant.now()).toSeconds());
  }

  static GaugeSnapshot gauge(String name, String help, Map<Labels, Double> values) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    values.forEach(
        (labels, value) -> gauge.dataPoint(new GaugeDataPointSnapshot(value, labels, null)));
    return gauge.build();
  }

  private static double severity(BackupCheck.Outcome outcome) {
    return switch (outcome) {
      case PASSED -> 0;
      case UNKNOWN -> 1;
      case FAILED -> 2;
    };
  }
}
