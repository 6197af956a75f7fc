package io.intarsia.library.backup;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.backup.BackupStatus.BackupError;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code intarsia nightly}. The job records it when it starts, after each step and once
 * a minute. Specified in docs/internals/formats/nightly.md.
 *
 * @param id eight random hexadecimal digits
 * @param process identifies the job's process on its host; see {@link JobProcess}
 * @param started when the run was first recorded, by the store's clock
 * @param updated when it was last recorded, by the store's clock; the end of a finished run
 * @param next the earliest time of the next run; null if no timer is known
 * @param settings the settings in force, without secrets
 * @param steps in the order in which they were planned
 */
public record NightlyRun(
    String id,
    String host,
    String process,
    Instant started,
    Instant updated,
    State state,
    @Nullable Instant next,
    List<Setting> settings,
    List<NightlyStep> steps) {

  /** How often a running job records itself. */
  public static final Duration HEARTBEAT = Duration.ofMinutes(1);

  /** The setting that names a run's {@link #job}. */
  public static final String JOB_SETTING = "config";

  /** The job that the packaged timer runs. */
  public static final String DEFAULT_JOB = "/etc/intarsia/nightly.toml";

  /** A run that has not been recorded for this long counts as killed. */
  static final Duration MAX_SILENCE = Duration.ofMinutes(10);

  static final int MAX_ITEMS = 2000;
  private static final int MAX_NAME_LENGTH = 255;

  /** The logs of a run share this many characters. */
  private static final int MAX_LOG_LENGTH = 128 << 10;

  public enum State {
    RUNNING(0),
    SUCCEEDED(1),
    /** A setting is wrong, or a step failed. */
    FAILED(2),
    /** A signal or the time limit ended the job. */
    STOPPED(3),
    /** The job vanished without recording its end: it was killed, or lost power or the store. */
    KILLED(4);

    private final int code;

    State(int code) {
      this.code = code;
    }

    /** The number that represents this value in stored formats. */
    int code() {
      return code;
    }

    public boolean isFailure() {
      return this != RUNNING && this != SUCCEEDED;
    }
  }

  /// @param name the key in `nightly.toml`, such as `keep-daily` or `vm.db.freeze`
  /// @param value `(hidden)` if it may contain a credential
  /// @param source `FILE:LINE`, a variable, an option, `config.toml` or `default`
  public record Setting(String name, String value, String source) {
    /** The source of a setting that the user has not set. */
    public static final String DEFAULT = "default";

    private static final String VM = "vm.";

    public Setting {
      name = BackupAttempt.line(name, MAX_NAME_LENGTH);
      value = BackupAttempt.line(Passwords.hidden(value), MAX_NAME_LENGTH);
      source = BackupAttempt.line(source, MAX_NAME_LENGTH);
    }

    /** The name of a VM's setting or, for null, of a general one. */
    public static String nameOf(@Nullable String vm, String key) {
      return vm == null ? key : VM + vm + "." + key;
    }

    /** The name or UUID of its VM; null for a general setting. */
    public @Nullable String vm() {
      int dot = name.lastIndexOf('.');
      return name.startsWith(VM) && dot > VM.length() ? name.substring(VM.length(), dot) : null;
    }

    /** The name without the VM. */
    public String key() {
      return name.substring(name.lastIndexOf('.') + 1);
    }
  }

  /** Keeps 2,000 settings and steps, and shortens the logs to 128 Ki characters in all. */
  public NightlyRun {
    id = BackupAttempt.line(id, MAX_NAME_LENGTH);
    host = BackupAttempt.line(host, MAX_NAME_LENGTH);
    process = BackupAttempt.line(process, MAX_NAME_LENGTH);
    settings = settings.stream().limit(MAX_ITEMS).toList();
    int share = MAX_LOG_LENGTH / Math.clamp(steps.size(), 1, MAX_ITEMS);
    steps = steps.stream().limit(MAX_ITEMS).map(step -> step.withLogOfAtMost(share)).toList();
  }

  /** The settings file that identifies this job on its host; empty if it was not recorded. */
  public String job() {
    return setting(JOB_SETTING);
  }

  /** The first value of a setting; empty if it was not recorded. */
  public String setting(String name) {
    return settings.stream()
        .filter(setting -> setting.name().equals(name))
        .map(Setting::value)
        .findFirst()
        .orElse("");
  }

  /** The value that the user has set for a VM, or else for the job; null if there is none. */
  public @Nullable String configured(String key, BackupStatus vm) {
    // The general settings are recorded before those of single VMs.
    for (Setting each : settings.reversed()) {
      if (each.key().equals(key) && !each.source().equals(Setting.DEFAULT)) {
        String table = each.vm();
        if (table == null || table.equals(vm.vm()) || table.equalsIgnoreCase(vm.uuid())) {
          return each.value();
        }
      }
    }
    return null;
  }

  /** Whether the run may have had more settings than it could record. */
  public boolean mayLackSettings() {
    return settings.size() == MAX_ITEMS;
  }

  /** The job as {@code HOST:FILE}, which {@link BackupRecords#forget} accepts. */
  public String qualifiedJob() {
    return host + ":" + (job().isEmpty() ? DEFAULT_JOB : job());
  }

  /** Whether this is the default job, or may be. */
  public boolean isDefaultJob() {
    return job().isEmpty() || job().equals(DEFAULT_JOB);
  }

  /** The host's name, followed by the job's unless that is the default. */
  public String where() {
    return isDefaultJob() ? host : host + " (" + job() + ")";
  }

  /** Whether this run takes the place of an earlier one. A run without a job may be of any. */
  boolean supersedes(NightlyRun earlier) {
    return host.equals(earlier.host) && (earlier.job().isEmpty() || earlier.job().equals(job()));
  }

  /**
   * Whether no later run of this job has been recorded, which another user may have done.
   *
   * @param latest from {@link BackupRecords#latestRuns}
   */
  public boolean isCurrent(List<NightlyRun> latest) {
    return latest.stream().takeWhile(run -> !equals(run)).noneMatch(run -> run.supersedes(this));
  }

  /** Whether this run has verified a sample of the store, and found it intact. */
  public boolean hasVerifiedSample() {
    return steps.stream()
        .anyMatch(step -> step.name().equals("verify") && step.outcome() == NightlyStep.Outcome.OK);
  }

  /** The steps that failed. */
  public List<NightlyStep> failures() {
    return steps.stream().filter(step -> step.outcome() == NightlyStep.Outcome.FAILED).toList();
  }

  /** The steps that failed or are incomplete. */
  public List<NightlyStep> problems() {
    return steps.stream().filter(NightlyStep::isProblem).toList();
  }

  /** Whether no step failed, but one has gaps. */
  public boolean isIncomplete() {
    return state == State.SUCCEEDED && steps.stream().anyMatch(NightlyStep::isIncomplete);
  }

  /** Whether it has ended without doing all of its work. */
  public boolean needsAttention() {
    return state.isFailure() || isIncomplete();
  }

  /** The state in output. */
  public String stateText() {
    return isIncomplete() ? "incomplete" : BackupCheck.text(state);
  }

  /** The state in words, with the names of the first steps that failed. */
  public String summary() {
    List<NightlyStep> failures = isIncomplete() ? problems() : failures();
    String names =
        failures.stream().limit(3).map(NightlyStep::name).collect(Collectors.joining(", "));
    String more = failures.size() > 3 ? " and " + (failures.size() - 3) + " more" : "";
    return switch (state) {
      case RUNNING -> "is running";
      case SUCCEEDED -> isIncomplete() ? "was incomplete: " + names + more : "succeeded";
      case FAILED -> "failed: " + names + more;
      case STOPPED -> "was stopped before it finished";
      case KILLED -> "ended without a result: it was killed, or its host lost power or the store";
    };
  }

  /**
   * A VM's retention policy in words, such as {@code 7 daily, 4 weekly} or {@code all}; null if no
   * job on its host included it in its latest run.
   *
   * @param latest from {@link BackupRecords#latestRuns}
   */
  public static @Nullable String retention(List<NightlyRun> latest, BackupStatus vm) {
    for (NightlyRun run : latest) {
      NightlyStep step = run.isOnHostOf(vm) && run.isCurrent(latest) ? run.stepOf(vm.uuid()) : null;
      if (step != null) {
        return step.retention();
      }
    }
    return null;
  }

  /**
   * The latest run on the host that backs up a VM, if any. Among several jobs, those that back up
   * the VM come first, and among these, one that failed.
   */
  public static @Nullable NightlyRun of(List<NightlyRun> latest, BackupStatus vm) {
    return latest.stream()
        .filter(run -> run.isOnHostOf(vm) && run.isCurrent(latest))
        .min(
            Comparator.comparing((NightlyRun run) -> run.leavesOut(vm))
                .thenComparing(run -> !run.state.isFailure()))
        .orElse(null);
  }

  /** Whether this run backs up only other VMs. One that has not listed the VMs may concern any. */
  public boolean leavesOut(BackupStatus vm) {
    return stepOf(vm.uuid()) == null && steps.stream().anyMatch(step -> step.vm() != null);
  }

  /** Whether a VM's latest attempt came from this run's host. libvirt may add the domain. */
  public boolean isOnHostOf(BackupStatus vm) {
    return vm.host().equalsIgnoreCase(host)
        || (!host.contains(".") && vm.host().split("\\.", 2)[0].equalsIgnoreCase(host));
  }

  /** The step that backs up a VM, if the run has one. */
  public @Nullable NightlyStep stepOf(String uuid) {
    return steps.stream().filter(step -> uuid.equalsIgnoreCase(step.vm())).findFirst().orElse(null);
  }

  /** Marks a VM as failed if this run was killed before it could record the VM's backup. */
  public BackupStatus applyTo(BackupStatus vm) {
    NightlyStep step = isOnHostOf(vm) ? stepOf(vm.uuid()) : null;
    if (state != State.KILLED
        || step == null
        || step.outcome() != NightlyStep.Outcome.FAILED
        || vm.tried().isAfter(started)) {
      return vm;
    }
    return new BackupStatus(
        vm.vm(),
        vm.uuid(),
        vm.host(),
        vm.image(),
        vm.tried(),
        true,
        vm.lastGood(),
        new BackupError(updated, "the nightly job " + summary()),
        vm.warnings(),
        vm.consistency(),
        vm.listed(),
        vm.checks(),
        vm.offsiteVerified(),
        vm.missingListings(),
        vm.gaps());
  }

  /** This run, as killed if it claims to be running on this host and its process is gone. */
  public NightlyRun checkedOnThisHost() {
    boolean isGone =
        state == State.RUNNING
            && (JobProcess.hasEnded(process) || JobProcess.predatesBoot(process, host, updated));
    return isGone ? killed() : this;
  }

  NightlyRun checkedAt(Instant now) {
    boolean isSilent = Duration.between(updated, now).abs().compareTo(MAX_SILENCE) > 0;
    return isSilent ? killed() : checkedOnThisHost();
  }

  /** A finished run is returned unchanged. */
  public NightlyRun killed() {
    if (state != State.RUNNING) {
      return this;
    }
    return ended(State.KILLED, steps.stream().map(NightlyStep::abandoned).toList());
  }

  NightlyRun ended(State result, List<NightlyStep> ended) {
    return new NightlyRun(id, host, process, started, updated, result, next, settings, ended);
  }

  NightlyRun at(Instant start, Instant update) {
    return new NightlyRun(id, host, process, start, update, state, next, settings, steps);
  }

  NightlyRun withoutLogs() {
    List<NightlyStep> bare = steps.stream().map(step -> step.withLogOfAtMost(0)).toList();
    return new NightlyRun(id, host, process, started, updated, state, next, settings, bare);
  }

  boolean isSameRun(@Nullable NightlyRun other) {
    return other != null && id.equals(other.id);
  }
}
