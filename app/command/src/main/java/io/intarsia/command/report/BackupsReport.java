package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BackupStatus.BackupError;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The backup list as text and as JSON.
 *
 * @param maxAge the age at which a backup becomes too old
 */
public record BackupsReport(List<BackupStatus> vms, Duration maxAge) {

  public void text(TextOutput text) throws IOException {
    if (vms.isEmpty()) {
      return;
    }
    new Columns<BackupStatus>()
        .left("VM", vm -> MessageLine.of(vm.vm()))
        .left("HOST", vm -> MessageLine.of(vm.host()))
        .left("STATE", vm -> BackupCheck.text(vm.state(maxAge)))
        .left("LAST GOOD", vm -> lastGood(vm.lastGood()))
        .left("TIME (UTC)", vm -> vm.lastGood() == null ? "-" : Times.text(vm.lastGood().time()))
        .left(
            "CONSISTENCY", vm -> MessageLine.of(Objects.requireNonNullElse(vm.consistency(), "-")))
        .left("VERIFIED", vm -> check(vm, Kind.VERIFIED))
        .left("BOOTED", vm -> check(vm, Kind.BOOTED))
        .left("OFF-SITE", vm -> check(vm, Kind.OFFSITE))
        .left("LAST ERROR", vm -> lastError(vm.lastError()))
        .print(text, vms);
    for (BackupStatus vm : vms) {
      BackupCheck boot = vm.check(Kind.BOOTED);
      if (boot != null && boot.outcome() != BackupCheck.Outcome.PASSED) {
        String version = vm.image() + "@" + boot.version();
        text.line(MessageLine.of("boot test of " + version + ": " + boot.detail()));
      }
      for (String warning : vm.warnings()) {
        text.line(MessageLine.of("warning: " + vm.vm() + ": " + warning));
      }
    }
  }

  private static String check(BackupStatus vm, Kind kind) {
    BackupCheck check = vm.check(kind);
    if (check == null) {
      return "-";
    }
    Instant now = Objects.requireNonNullElseGet(vm.listed(), Instant::now);
    long hours = Duration.between(check.time(), now).toHours();
    String age = hours < 48 ? hours + "h" : hours / 24 + "d";
    return kind == Kind.OFFSITE
        ? age + " old"
        : BackupCheck.text(check.outcome()) + " " + age + " ago";
  }

  public void json(JsonOutput json) {
    json.array(vms, this::json);
  }

  private void json(JsonOutput json, BackupStatus vm) {
    GoodBackup good = vm.lastGood();
    BackupError error = vm.lastError();
    json.object()
        .put("vm", vm.vm())
        .put("uuid", vm.uuid())
        .put("host", vm.host())
        .put("image", vm.image())
        .put("state", BackupCheck.text(vm.state(maxAge)))
        .put("tried", vm.tried().toString())
        .put("good", good == null ? null : good.image() + "@" + good.version())
        .put("goodTime", good == null ? null : good.time().toString())
        .put("error", error == null ? null : error.text())
        .put("errorTime", error == null ? null : error.time().toString())
        .put("consistency", vm.consistency())
        .put("warnings", vm.warnings())
        .array("checks");
    for (BackupCheck check : vm.checks()) {
      json.object()
          .put("check", BackupCheck.text(check.kind()))
          .put("version", check.version())
          .put("time", check.time().toString())
          .put("result", BackupCheck.text(check.outcome()))
          .put("detail", check.detail())
          .endObject();
    }
    json.endArray().endObject();
  }

  private static String lastGood(@Nullable GoodBackup good) {
    return good == null ? "-" : MessageLine.of(good.image()) + "@" + good.version();
  }

  private static String lastError(@Nullable BackupError error) {
    return error == null ? "-" : Times.withZone(error.time()) + " " + MessageLine.of(error.text());
  }
}
