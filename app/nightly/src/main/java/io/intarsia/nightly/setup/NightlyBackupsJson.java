package io.intarsia.nightly.setup;

import io.intarsia.catalog.Gap;
import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.SafetyImage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.nightly.setup.Actions.NightlyActionJson;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param defined on this host; false if libvirt does not respond
/// @param running on this host; false if libvirt does not respond
/// @param skip on this host
/// @param host of the latest attempt
/// @param stage `active`, `skipped`, `elsewhere`, `deleted` or `retired`; see [the life
///   cycle](nightly.md#vms-without-backups). `unknown` if libvirt does not respond
/// @param state as for `backups`
/// @param goodTime the time of the last good backup
/// @param error of the latest attempt
/// @param attention whether the VM was deleted, or is expected to have a good backup and has none
/// @param advice what to do about that
/// @param pointCount with `--brief`, any other versions in the VM's images count too
/// @param points newest first, under all names that the VM has had
/// @param deleted removed in the last two days or within `undelete.days`; `undelete` works unless
///   gc has freed their data. Empty for a server
record NightlyBackupsJson(
    String vm,
    String uuid,
    boolean defined,
    boolean running,
    boolean skip,
    @Nullable String host,
    String stage,
    String state,
    @Nullable Instant goodTime,
    @Nullable String error,
    List<String> warnings,
    Optional<List<Gap>> gaps,
    boolean attention,
    @Nullable String advice,
    List<NightlyActionJson> actions,
    long pointCount,
    List<RestorePointJson> points,
    List<RestorePointJson> deleted) {
  /**
   * @param hasStore false if the store is away or being recovered, so that no remedy applies
   */
  static NightlyBackupsJson of(
      VmRow row, Actions actions, List<Destination> copies, boolean hasStore) {
    VmLife vm = row.vm();
    BackupStatus status = vm.status();
    BackupStatus.BackupError error = status != null && status.failed() ? status.lastError() : null;
    return new NightlyBackupsJson(
        vm.name(),
        vm.uuid(),
        vm.isDefined(),
        vm.host().presence() == VmLife.Presence.RUNNING,
        vm.host().isSkipped(),
        status == null ? null : status.host(),
        BackupCheck.text(vm.stage()),
        BackupCheck.text(vm.state()),
        row.goodTime().orElse(null),
        error == null ? null : error.text(),
        status == null ? List.of() : status.warnings(),
        JsonKeys.unlessEmpty(status == null ? List.of() : status.gaps()),
        hasStore && vm.needsAttention(),
        hasStore ? Actions.advice(vm) : null,
        hasStore ? actions.of(vm) : List.of(),
        row.pointCount(),
        row.points().stream().map(point -> RestorePointJson.of(point, copies)).toList(),
        row.deleted().stream().map(point -> RestorePointJson.of(point, List.of())).toList());
  }

  /// @param version `NAME@V`
  /// @param comment the user's part of the message
  /// @param consistency `frozen`, `crash` or `off`
  /// @param offsite the job's destinations that were [last seen to hold
  ///   it](monitoring.md#off-site-backups)
  /// @param removed the time of its removal
  /// @param manual whether it was [made by hand](retention.md#manual-backups)
  /// @param safety whether `restore --replace` made it
  record RestorePointJson(
      String version,
      String time,
      String message,
      String comment,
      @Nullable String consistency,
      long virtualBytes,
      long storedBytes,
      boolean isProtected,
      List<String> offsite,
      @Nullable String removed,
      boolean damaged,
      boolean manual,
      boolean safety) {
    static RestorePointJson of(VersionSummary version, List<Destination> copies) {
      String message = Objects.requireNonNullElse(version.message(), "");
      return new RestorePointJson(
          version.image() + "@" + version.version(),
          version.created(),
          message,
          BackupDescription.parse(message).map(BackupDescription::comment).orElse(message),
          BackupDescription.consistencyKey(version),
          version.virtualBytes(),
          version.storedBytes(),
          version.isProtected(),
          copies.stream().filter(copy -> copy.has(version)).map(Destination::name).toList(),
          version.removed(),
          version.lost() > 0,
          BackupDescription.isManualBackup(version),
          SafetyImage.isNamed(version.image()));
    }
  }
}
