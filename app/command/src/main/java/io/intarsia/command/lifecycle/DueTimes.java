package io.intarsia.command.lifecycle;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a backup is overdue. A job's {@code max-age} decides if it is set. Otherwise a
 * backup may be 36 hours old, or older until half a day after the next scheduled run. Not
 * thread-safe.
 */
public final class DueTimes {
  /** {@link BackupRecords#runsOn}. It is slow, and needed only for a VM that has missed a run. */
  @FunctionalInterface
  public interface History {
    List<NightlyRun> runsOn(String host) throws IOException;
  }

  private static final Duration MAX_DELAY = Duration.ofHours(12);

  private final List<NightlyRun> latest;
  private final History history;
  private final Map<String, List<NightlyRun>> runsByHost = new HashMap<>();

  /**
   * @param latest from {@link BackupRecords#latestRuns}
   */
  public DueTimes(List<NightlyRun> latest, History history) {
    this.latest = latest.stream().filter(run -> run.isCurrent(latest)).toList();
    this.history = history;
  }

  /** The age that a backup may reach, given the first run that was scheduled after it. */
  public static Duration maxAge(Instant made, Supplier<@Nullable Instant> nextRun, Instant now) {
    Duration usual = BackupStatus.USUAL_MAX_AGE;
    Instant next = made.plus(usual).isBefore(now) ? nextRun.get() : null;
    return next == null
        ? usual
        : Collections.max(List.of(usual, Duration.between(made, next).plus(MAX_DELAY)));
  }

  /** The time by the store's clock. */
  public static Instant now(BackupStatus vm) {
    return Objects.requireNonNullElseGet(vm.listed(), Instant::now);
  }

  /** When a VM's wait for a backup began. Skipping a VM does not renew its latest attempt. */
  public static Instant since(BackupStatus vm) {
    return vm.lastGood() == null ? vm.tried() : vm.lastGood().time();
  }

  public BackupStatus.State state(BackupStatus vm) {
    return state(vm, now(vm));
  }

  public BackupStatus.State state(BackupStatus vm, Instant now) {
    return vm.state(now.minus(maxAge(vm, now)));
  }

  /** If several jobs back up the VM, the strictest decides. */
  Duration maxAge(BackupStatus vm, Instant now) {
    List<Duration> ages = new ArrayList<>();
    for (NightlyRun job : jobs(vm)) {
      Duration set = configuredAge(job, vm);
      ages.add(set != null ? set : maxAge(since(vm), () -> runAfter(job, since(vm)), now));
    }
    if (!ages.isEmpty()) {
      return Collections.min(ages);
    }
    NightlyRun job = NightlyRun.of(latest, vm);
    Duration set = job == null ? null : configuredAge(job, vm);
    return set == null ? BackupStatus.USUAL_MAX_AGE : set;
  }

  private List<NightlyRun> jobs(BackupStatus vm) {
    return latest.stream().filter(run -> run.isOnHostOf(vm) && !run.leavesOut(vm)).toList();
  }

  private static @Nullable Duration configuredAge(NightlyRun job, BackupStatus vm) {
    String age = job.configured("max-age", vm);
    return age == null ? null : Durations.parseOrNull(age);
  }

  /** The first backup of a VM that was scheduled after a time; null if that is unknown. */
  public @Nullable Instant backupAfter(BackupStatus vm, Instant time) {
    return jobs(vm).stream()
        .flatMap(job -> Stream.ofNullable(runAfter(job, time)))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * The first run that was scheduled after a time; null if that is unknown.
   *
   * @param job the job's latest run
   */
  public @Nullable Instant runAfter(NightlyRun job, Instant time) {
    boolean needsHistory = job.next() != null && job.started().isAfter(time);
    return (needsHistory ? runsByHost.computeIfAbsent(job.host(), this::read) : List.of(job))
        .stream()
            .filter(run -> run.job().equals(job.job()) && !run.started().isAfter(time))
            .findFirst()
            .map(NightlyRun::next)
            .filter(time::isBefore)
            .orElse(null);
  }

  private List<NightlyRun> read(String host) {
    try {
      return history.runsOn(host);
    } catch (IOException e) {
      DebugLog.ignored("cannot read the earlier runs", e);
      return List.of(); // the usual age applies
    }
  }
}
