package io.intarsia.nightly.setup;

import io.intarsia.command.MirrorAddress;
import io.intarsia.command.report.NightlyRunReport.NightlyStateJson;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.setup.Actions.NightlyActionJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param config the settings file
/// @param problems wrong settings, unfinished rollbacks, and what could not be read; the exit
///   status is still 0
/// @param next when systemd will start the job; during a scheduled run, without the random delay
/// @param recovery present while `recover-from` is set
/// @param storeArguments the options with which other commands open the job's store
/// @param connect the libvirt connection
/// @param steps the last run's running steps with their progress, and its failures other than those
///   of a VM
/// @param runs the last 14 runs, newest first. Like `lastRun`, they include runs that did not reach
///   the store
/// @param copies each destination of `mirror` and `push`
/// @param notices the problems and warnings that a command can remedy
/// @param vms the VMs of this host, then the others in the store; only the named ones, if any
record NightlyStatusJson(
    String config,
    List<String> problems,
    NightlyFormJson settings,
    @Nullable Instant next,
    NightlyStoreJson store,
    Optional<NightlyRecoveryJson> recovery,
    List<String> storeArguments,
    String connect,
    Optional<NightlyStateJson> lastRun,
    List<String> steps,
    List<NightlyResultJson> runs,
    List<NightlyCopyJson> copies,
    List<NightlyNoticeJson> notices,
    List<NightlyBackupsJson> vms) {

  /// @param state `ready`, `unavailable`, or `new` if it has yet to be created
  /// @param encrypted false unless it is ready
  /// @param freeBytes of its disk; null for a server or a cluster
  /// @param totalBytes of its disk; null for a server or a cluster
  /// @param fullDate the day on which the disk will be full; null with less than three weeks of
  ///   history, or if that is years away
  /// @param low whether space is low, or runs out within 30 days
  record NightlyStoreJson(
      String state,
      boolean encrypted,
      @Nullable Long freeBytes,
      @Nullable Long totalBytes,
      @Nullable String fullDate,
      boolean low) {
    static NightlyStoreJson of(String state, boolean isEncrypted, @Nullable DiskSpace space) {
      return new NightlyStoreJson(
          state,
          isEncrypted,
          space == null ? null : space.freeBytes(),
          space == null ? null : space.totalBytes(),
          space == null ? null : Objects.toString(space.full(), null),
          space != null && (space.isLow() || space.isFullSoon()));
    }
  }

  /// @param mirror without credentials
  /// @param downloaded until it is true, the status and `storeArguments` refer to the mirror
  /// @param arguments the command that downloads the store, or continues to
  record NightlyRecoveryJson(String mirror, boolean downloaded, List<String> arguments) {
    static NightlyRecoveryJson of(String mirror, NightlySettings settings) {
      List<String> arguments = new ArrayList<>(List.of("--store=" + settings.store().location()));
      settings.values(Key.KEY_FILE).forEach(file -> arguments.add("--key-file=" + file));
      arguments.addAll(List.of("mirror", "--restore", "--", mirror));
      return new NightlyRecoveryJson(
          new MirrorAddress(mirror).toString(), settings.store().standIn() == null, arguments);
    }
  }

  /// @param failures the failed steps with their errors; may be cut off after 20
  record NightlyResultJson(NightlyStateJson stateKeys, List<String> failures) {
    static NightlyResultJson of(NightlyRun run) {
      return new NightlyResultJson(
          NightlyStateJson.of(run),
          run.problems().stream().map(step -> step.name() + ": " + step.message()).toList());
    }
  }

  /// @param kind `mirror` or `push`
  /// @param destination without credentials
  /// @param updated when it was last brought up to date
  /// @param overdue by the same rule as a backup
  /// @param error of the latest attempt
  /// @param contentsKnown false if it may also hold backups whose `offsite` does not name it
  record NightlyCopyJson(
      String kind,
      String destination,
      @Nullable Instant updated,
      boolean overdue,
      @Nullable String error,
      boolean contentsKnown) {
    static NightlyCopyJson of(Destination copy, boolean isOverdue) {
      return new NightlyCopyJson(
          copy.kind().text(), copy.name(), copy.updated(), isOverdue, copy.error(), copy.isExact());
    }
  }

  /// @param message as in `problems` or `warnings`
  record NightlyNoticeJson(String message, List<NightlyActionJson> actions) {}
}
