package io.intarsia.nightly.setup;

import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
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

  Optional<Instant> goodTime() {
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
}
