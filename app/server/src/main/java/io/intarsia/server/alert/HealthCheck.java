package io.intarsia.server.alert;

import io.intarsia.catalog.Image;
import io.intarsia.command.notify.Alert;
import io.intarsia.command.notify.Alert.Kind;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.library.workspace.Threads;
import io.intarsia.live.LiveStates;
import io.intarsia.server.job.Jobs;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The health of a library, as one user sees it.
 *
 * @param checked the kinds of alert that could be checked
 * @param images the number of images that the user can read
 * @param vms the VMs whose backups the user can read
 * @param use null if the user cannot see the whole store
 */
public record HealthCheck(
    List<Alert> alerts,
    Set<Kind> checked,
    int images,
    List<BackupStatus> vms,
    @Nullable StoreUse use) {

  /** The result for a library that cannot be read at all. */
  public static HealthCheck unreadable(IOException cause) {
    return new HealthCheck(
        List.of(AlertRules.unreadable("The store", cause)), Set.of(), 0, List.of(), null);
  }

  /**
   * Checks a library. An unreadable part becomes an alert and does not hide the other parts.
   *
   * @param library the user's, opened by {@link Libraries}
   * @param jobs the server's jobs; null outside a server
   */
  public static HealthCheck of(LocalServices library, @Nullable Jobs jobs, Instant now)
      throws IOException {
    return check(library, jobs, now, /* isForNotifications= */ false);
  }

  /**
   * Like {@link #of}, but with the summaries of recent runs of {@code patch}, and without the
   * outdated images that a run in progress may still update.
   */
  public static HealthCheck forNotifications(
      LocalServices library, @Nullable Jobs jobs, Instant now) throws IOException {
    return check(library, jobs, now, /* isForNotifications= */ true);
  }

  private static HealthCheck check(
      LocalServices library, @Nullable Jobs jobs, Instant now, boolean isForNotifications)
      throws IOException {
    // in parallel: with thousands of images, each of the three queries takes about as long
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<List<BackupStatus>> vms = threads.submit(() -> library.backups().list());
      Future<List<ScanFindings>> findings = threads.submit(() -> library.findings().list());
      Principal user = library.principal();
      Overview overview = library.overview();
      StoreUse use = overview.use();
      DiskSpace space =
          use == null ? null : DiskSpace.of(use, LocalDate.ofInstant(now, ZoneOffset.UTC));
      Results results = new Results(new ArrayList<>(), EnumSet.of(Kind.UNREADABLE));
      results.add(Kind.DAMAGE, AlertRules.damage(overview));
      results.check(
          Kind.BACKUP,
          "The list of backups",
          () ->
              AlertRules.backups(
                  Threads.await(vms), runsIfReadable(library), library.backups()::runsOn, now));
      List<BackupStatus> known =
          results.checked.contains(Kind.BACKUP) ? Threads.await(vms) : List.of();
      results.check(
          Kind.NIGHTLY,
          "The record of the nightly job",
          () -> NightlyAlerts.of(library.backups().latestRuns(), known, now));
      results.add(Kind.PATCH, AlertRules.patches(user, overview));
      results.check(
          Kind.PATCH_TIMER,
          "The record of the patch timers",
          () -> library.stoppedPatchTimers(now).stream().map(PatchAlerts::of).toList());
      results.check(
          Kind.SCAN,
          "The list of findings",
          () -> AlertRules.findings(Threads.await(findings), overview));
      Set<String> inProgress = new HashSet<>();
      if (isForNotifications) {
        results.check(
            Kind.PATCHED,
            "The record of recent patch runs",
            () -> {
              inProgress.addAll(
                  PatchAlerts.outdatedBy(library.versionsOfUnfinishedPatches(now), overview));
              return library.patchSummaries(now).stream().map(PatchAlerts::of).toList();
            });
      }
      List<OutdatedImage> outdated =
          outdated(user, overview).stream()
              .filter(each -> !inProgress.contains(each.image()))
              .toList();
      results.add(Kind.OUTDATED, AlertRules.outdated(outdated, overview));
      if (!inProgress.isEmpty()) {
        results.checked.remove(Kind.OUTDATED); // or the alerts that were sent earlier would end
      }
      if (use != null) {
        results.add(Kind.DISK, space == null ? List.of() : AlertRules.disk(space));
        results.check(
            Kind.NODE, "The list of nodes", () -> AlertRules.nodes(library.hosts().nodes()));
        results.check(
            Kind.COMMIT,
            "The state of automatic commits",
            () -> AlertRules.commits(library.hosts().nodes()));
        results.check(
            Kind.JOURNAL,
            "The state of the journals",
            () ->
                library.liveRecords().journals() == null
                    ? List.of()
                    : AlertRules.journals(
                        new LiveStates(library).of(library.liveRecords().list())));
        if (user.administrator() && !user.isLimited()) {
          results.check(
              Kind.NOTIFY,
              "The notification settings",
              () -> new NotifyMarker(library.serviceFiles()).alerts());
        }
        if (jobs != null) {
          results.check(Kind.JOB, "The list of jobs", () -> AlertRules.jobs(jobs.list(user)));
        }
      }
      return new HealthCheck(results.alerts, results.checked, overview.images().size(), known, use);
    }
  }

  private static List<NightlyRun> runsIfReadable(LocalServices library) {
    try {
      return library.backups().latestRuns();
    } catch (IOException e) {
      return List.of(); // the check of the nightly job reports it
    }
  }

  @FunctionalInterface
  private interface Check {
    List<Alert> run() throws IOException;
  }

  /** A checkup in progress. */
  private record Results(List<Alert> alerts, Set<Kind> checked) {
    void check(Kind kind, String part, Check check) {
      try {
        add(kind, check.run());
      } catch (IOException e) {
        alerts.add(AlertRules.unreadable(part, e));
      }
    }

    void add(Kind kind, List<Alert> found) {
      alerts.addAll(found);
      checked.add(kind);
    }
  }

  /** The outdated images that a user is responsible for: their own, or all for an administrator. */
  public static List<OutdatedImage> outdated(Principal user, Overview overview) {
    return overview.outdated().stream()
        .filter(each -> {
          Image image = overview.images().get(each.image());
          return image != null && (user.administrator() || image.owner().equals(user.name()));
        })
        .toList();
  }
}
