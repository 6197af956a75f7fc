package io.intarsia.nightly.setup;

import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.SafetyImage;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One VM in the status.
 *
 * @param points empty in a brief status, as is {@code deleted}
 */
record VmRow(VmLife vm, int pointCount, List<VersionSummary> points, List<VersionSummary> deleted) {
  /**
   * @param hasStore false if the store cannot be read, so that nothing is known about the backups
   */
  static void text(TextOutput text, List<VmRow> rows, boolean hasStore) throws IOException {
    new Columns<VmRow>()
        .left("VM", row -> MessageLine.of(row.vm.name()))
        .left("STATE", row -> hasStore ? row.state() : "unknown")
        .left("BACKUPS", row -> hasStore ? "" + row.pointCount : "?")
        .left(
            "LAST GOOD (UTC)", row -> row.goodTime().map(Times::text).orElse(hasStore ? "-" : "?"))
        .left("NOTE", VmRow::note)
        .print(text, rows);
  }

  void pointsText(TextOutput text) throws IOException {
    new Columns<VersionSummary>()
        .left("BACKUP", point -> point.image() + "@" + point.version())
        .left("TIME (UTC)", point -> Times.text(Instant.parse(point.created())))
        .left("MESSAGE", point -> MessageLine.of(Objects.requireNonNullElse(point.message(), "")))
        .print(text, points);
  }

  private Optional<Instant> goodTime() {
    return Optional.ofNullable(vm.status())
        .map(BackupStatus::lastGood)
        .map(BackupStatus.GoodBackup::time);
  }

  private String state() {
    return vm.stage() == VmLife.Stage.RETIRED ? "-" : BackupCheck.text(vm.state());
  }

  private String note() {
    return switch (vm.stage()) {
      case ACTIVE, UNKNOWN -> "-";
      case SKIPPED -> "skipped";
      case ELSEWHERE -> vm.isDefined() ? "backed up by another host" : "not on this host";
      case DELETED -> "not on this host any more";
      case RETIRED -> "retired";
    };
  }

  /**
   * @param hasStore false if the store is away or being recovered, so that no remedy applies
   */
  void json(JsonOutput json, Actions actions, List<Destination> copies, boolean hasStore) {
    BackupStatus status = vm.status();
    BackupStatus.BackupError error = status != null && status.failed() ? status.lastError() : null;
    json.object()
        .put("vm", vm.name())
        .put("uuid", vm.uuid())
        .put("defined", vm.isDefined())
        .put("running", vm.host().presence() == VmLife.Presence.RUNNING)
        .put("skip", vm.host().isSkipped())
        .put("host", status == null ? null : status.host())
        .put("stage", BackupCheck.text(vm.stage()))
        .put("state", BackupCheck.text(vm.state()))
        .put("goodTime", goodTime().map(Instant::toString).orElse(null))
        .put("error", error == null ? null : error.text())
        .put("warnings", status == null ? List.of() : status.warnings());
    json.putGaps(status == null ? List.of() : status.gaps());
    json.put("attention", hasStore && vm.needsAttention())
        .put("advice", hasStore ? Actions.advice(vm) : null)
        .array("actions", hasStore ? actions.of(vm) : List.of(), Actions.Action::json)
        .put("pointCount", pointCount)
        .array("points", points, (out, point) -> point(out, point, copies))
        .array("deleted", deleted, (out, point) -> point(out, point, List.of()))
        .endObject();
  }

  private void point(JsonOutput json, VersionSummary version, List<Destination> copies) {
    String message = Objects.requireNonNullElse(version.message(), "");
    json.object()
        .put("version", version.image() + "@" + version.version())
        .put("time", version.created())
        .put("message", message)
        .put(
            "comment",
            BackupDescription.parse(message).map(BackupDescription::comment).orElse(message))
        .put("consistency", BackupDescription.consistencyKey(version))
        .put("virtualBytes", version.virtualBytes())
        .put("storedBytes", version.storedBytes())
        .put("protected", version.isProtected())
        .put(
            "offsite",
            copies.stream().filter(copy -> copy.has(version)).map(Destination::name).toList())
        .put("removed", version.removed())
        .put("damaged", version.lost() > 0)
        .put("manual", BackupDescription.isManualBackup(version))
        .put("safety", SafetyImage.isNamed(version.image()))
        .endObject();
  }
}
