package io.intarsia.command.report;

import io.intarsia.catalog.Gap;
import io.intarsia.command.report.MirrorsReport.MirrorStateJson;
import io.intarsia.command.report.NightlyRunReport.NightlyStateJson;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.backup.MissingListing;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.mirror.MirrorStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param vm as of the latest attempt
/// @param uuid as of the latest attempt
/// @param host as of the latest attempt
/// @param state `good`, `failed`, `missing`, `old`, `damaged`, `unbootable` or `incomplete`; see
///   [Backup states](monitoring.md#backup-states)
/// @param tried time of the latest attempt
/// @param good the last good backup, as `NAME@V`
/// @param goodTime its time
/// @param error the last error, even if later attempts succeeded
/// @param errorTime its time
/// @param consistency of the last good backup, as in [backup](#backup); null if not recorded
/// @param warnings from the latest attempt, from any host that has skipped the VM since, and about
///   the last good backup
/// @param missingListings what the last good backup holds only as blocks; each also has a warning
/// @param retention the policy that the nightly job last applied, such as `7 daily, 4 weekly` or
///   `all`
/// @param checks the latest check of each kind that has run
/// @param offsiteVerified the latest verification of the off-site copies
/// @param run the latest run of the nightly job on the VM's host; of several jobs that back up the
///   VM, one that failed
/// @param runs the latest run of each job on the VM's host
/// @param mirrors the store's mirrors, the same for every VM; empty unless you are an administrator
record BackupsJson(
    String vm,
    String uuid,
    String host,
    String image,
    BackupStatus.State state,
    Instant tried,
    @Nullable String good,
    @Nullable Instant goodTime,
    @Nullable String error,
    @Nullable Instant errorTime,
    @Nullable String consistency,
    List<String> warnings,
    List<MissingListing> missingListings,
    @Nullable String retention,
    List<BackupCheckJson> checks,
    Optional<List<Gap>> gaps,
    Optional<BackupCheckJson> offsiteVerified,
    Optional<NightlyStateJson> run,
    List<NightlyStateJson> runs,
    List<MirrorStateJson> mirrors) {
  static BackupsJson of(
      BackupStatus vm,
      BackupStatus.State state,
      List<NightlyRun> runs,
      List<MirrorStatus> mirrors) {
    GoodBackup good = vm.lastGood();
    BackupError error = vm.lastError();
    return new BackupsJson(
        vm.vm(),
        vm.uuid(),
        vm.host(),
        vm.image(),
        state,
        vm.tried(),
        good == null ? null : good.image() + "@" + good.version(),
        good == null ? null : good.time(),
        error == null ? null : error.text(),
        error == null ? null : error.time(),
        vm.consistency(),
        vm.warnings(),
        vm.missingListings(),
        NightlyRun.retention(runs, vm),
        vm.checks().stream().map(BackupCheckJson::of).toList(),
        JsonKeys.unlessEmpty(vm.gaps()),
        Optional.ofNullable(vm.offsiteVerified()).map(BackupCheckJson::of),
        Optional.ofNullable(NightlyRun.of(runs, vm)).map(NightlyStateJson::of),
        runs.stream()
            .filter(each -> each.isOnHostOf(vm) && each.isCurrent(runs))
            .map(NightlyStateJson::of)
            .toList(),
        mirrors.stream().map(MirrorStateJson::of).toList());
  }

  /// @param check `verified`, `booted`, `offsite` or `offsite_verified`
  /// @param version the backup that was checked or copied
  /// @param time time of the check; for `offsite`, when the newest backup in a mirror or another
  ///   store was taken
  /// @param result `passed`, `failed` or `unknown`; always `passed` for `offsite`
  /// @param detail the reason for a boot test's result, or the destination of the copy; otherwise
  ///   empty
  record BackupCheckJson(String check, int version, Instant time, String result, String detail) {
    static BackupCheckJson of(BackupCheck check) {
      return new BackupCheckJson(
          BackupCheck.text(check.kind()),
          check.version(),
          check.time(),
          BackupCheck.text(check.outcome()),
          check.detail());
    }
  }
}
