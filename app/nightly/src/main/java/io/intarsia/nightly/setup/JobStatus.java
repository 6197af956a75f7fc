package io.intarsia.nightly.setup;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.Vm;
import io.intarsia.command.report.NightlyRunReport;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.backup.SafetyImage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.nightly.ExpectedStore;
import io.intarsia.nightly.LocalHost;
import io.intarsia.nightly.StoreConnection;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The output of {@code nightly --status}. A part that cannot be read becomes a problem. */
public final class JobStatus {
  static final Duration STORE_TIMEOUT = Duration.ofMinutes(1);

  private static final List<Key> TEXTS =
      List.of(Key.STORE, Key.KEY_FILE, Key.MAIL_FROM, Key.NOTIFY, Key.SMTP_PASSWORD_FILE);
  private static final List<Key> LISTS = List.of(Key.PUSH, Key.MIRROR, Key.MAIL);

  @FunctionalInterface
  private interface Part {
    void read() throws IOException;
  }

  private final NightlySettings settings;
  private final LocalHost host;
  private final List<String> problems = new ArrayList<>();
  private final List<Vm> defined = new ArrayList<>();
  private final List<String> running = new ArrayList<>();
  private final List<BackupStatus> backups = new ArrayList<>();
  private final Map<Vm, List<VersionSummary>> points = new HashMap<>();
  private Schedule schedule = Schedule.NONE;
  private String storeState = "unavailable";
  private boolean hasLibvirt;
  private boolean isEncrypted;
  private @Nullable NightlyRun lastRun;

  public JobStatus(LocalHost host) {
    this.host = host;
    this.settings = host.settings();
    attempt(this::readVms);
    attempt(this::readStore);
    if (problems.isEmpty()) {
      settings.checkSkipped(defined);
      settings.checkVms(vms());
    }
    defined.forEach(vm -> attempt(() -> checkRollback(vm)));
    attempt(() -> schedule = Schedule.of(settings));
    problems.addAll(0, settings.problems());
  }

  private void attempt(Part part) {
    try {
      part.read();
    } catch (IOException e) {
      problems.add(Failure.of(e).message());
    }
  }

  private void readVms() throws IOException {
    defined.addAll(host.vms());
    hasLibvirt = true;
    host.virsh().lines("list", "--uuid").forEach(line -> running.add(line.strip()));
  }

  private void readStore() throws IOException {
    try (StoreConnection store =
        new StoreConnection(host, settings.store().location(), STORE_TIMEOUT)) {
      ExpectedStore expected = new ExpectedStore(settings, host, store);
      if (expected.isNew()) {
        storeState = "new";
        return;
      }
      backups.addAll(store.call(library -> library.backups().list()));
      isEncrypted = store.call(library -> library.backups().isEncrypted());
      storeState = "ready";
      attempt(expected::check);
      for (Vm vm : vms()) {
        attempt(() -> points.put(vm, store.call(it -> RestorePoints.of(it, vm, status(vm)))));
      }
      for (NightlyRun each : store.call(library -> library.backups().latestRuns())) {
        NightlyRun run = each.checkedOnThisHost();
        backups.replaceAll(run::applyTo);
        if (run.host().equals(host.name()) && run.job().equals(settings.job())) {
          lastRun = run;
        }
      }
    }
  }

  /** After a reboot, nothing else tells the user about an interrupted rollback. */
  private void checkRollback(Vm vm) throws IOException {
    if (running.contains(vm.uuid())) {
      return;
    }
    Xml rollback = PendingRollback.of(Xml.parse(host.virsh().run("dumpxml", vm.uuid())));
    if (rollback != null) {
      problems.add(
          "%s cannot start until its rollback to %s has finished; if that was interrupted, repeat it"
              .formatted(vm.name(), rollback.get("argument")));
    }
  }

  /** A VM's failure is left out, because a later backup may have succeeded. */
  private List<String> steps() {
    List<NightlyStep> steps = lastRun == null ? List.of() : lastRun.steps();
    return steps.stream()
        .filter(step ->
            step.outcome() == Outcome.RUNNING
                || (step.outcome() == Outcome.FAILED && step.vm() == null))
        .map(step -> step.name() + (step.message().isEmpty() ? "" : ": " + step.message()))
        .toList();
  }

  public List<String> problems() {
    return problems.stream().distinct().toList();
  }

  private List<Vm> vms() {
    return Vm.known(defined, backups).stream().distinct().toList();
  }

  private @Nullable BackupStatus status(Vm vm) {
    return backups.stream()
        .filter(each -> each.uuid().equalsIgnoreCase(vm.uuid()))
        .max(Comparator.comparing(BackupStatus::tried))
        .orElse(null);
  }

  private String state(Vm vm) {
    BackupStatus status = status(vm);
    return BackupCheck.text(
        status == null ? BackupStatus.State.MISSING : status.state(settings.of(vm).maxAge()));
  }

  private @Nullable Instant goodTime(Vm vm) {
    BackupStatus status = status(vm);
    return status == null || status.lastGood() == null ? null : status.lastGood().time();
  }

  public void text(TextOutput text) throws IOException {
    text.line(MessageLine.of("store: %s (%s)".formatted(settings.store().location(), storeState)));
    text.line("timer: " + (schedule.isOn() ? schedule.time() : "off"));
    if (lastRun != null) {
      text.line(NightlyRunReport.headline(lastRun));
    }
    if (!vms().isEmpty()) {
      new Columns<Vm>()
          .left("VM", vm -> MessageLine.of(vm.name()))
          .left("STATE", this::state)
          .left("BACKUPS", vm -> "" + points.getOrDefault(vm, List.of()).size())
          .left(
              "LAST GOOD (UTC)",
              vm -> Optional.ofNullable(goodTime(vm)).map(Times::text).orElse("-"))
          .left("NOTE", this::note)
          .print(text.line(), vms());
    }
  }

  private String note(Vm vm) {
    if (hasLibvirt && !defined.contains(vm)) {
      return "not on this host";
    }
    return settings.of(vm).skip() ? "skipped" : "-";
  }

  public void json(JsonOutput json) {
    json.object().put("config", settings.job()).put("problems", problems()).object("settings");
    TEXTS.forEach(key -> json.put(key.text(), settings.get(key)));
    Key.KEEP.forEach(key -> json.put(key.text(), settings.get(key)));
    LISTS.forEach(key -> json.put(key.text(), settings.values(key)));
    json.put(Key.SMTP.text(), MailSetup.server(settings))
        .put(SetupRequest.SMTP_USER, MailSetup.user(settings))
        .put(SetupRequest.TIME, schedule.time())
        .put(SetupRequest.TIMER, schedule.isOn())
        .endObject();
    json.put("next", schedule.isOn() ? Objects.toString(host.nextRun(), null) : null);
    json.object("store").put("state", storeState).put("encrypted", isEncrypted).endObject();
    json.array("storeArguments").add("--store=" + settings.store().location());
    settings.values(Key.KEY_FILE).forEach(file -> json.add("--key-file=" + file));
    json.endArray().put("connect", host.virsh().uri());
    if (lastRun != null) {
      NightlyRunReport.summary(json.object("lastRun"), lastRun).endObject();
    }
    json.put("steps", steps()).array("vms", vms(), this::vm).endObject();
  }

  private void vm(JsonOutput json, Vm vm) {
    BackupStatus status = status(vm);
    BackupStatus.BackupError error = status != null && status.failed() ? status.lastError() : null;
    json.object()
        .put("vm", vm.name())
        .put("uuid", vm.uuid())
        .put("defined", defined.contains(vm))
        .put("running", running.contains(vm.uuid()))
        .put("skip", settings.of(vm).skip())
        .put("host", status == null ? null : status.host())
        .put("state", state(vm))
        .put("goodTime", Objects.toString(goodTime(vm), null))
        .put("error", error == null ? null : error.text())
        .put("warnings", status == null ? List.of() : status.warnings())
        .array("points", points.getOrDefault(vm, List.of()), JobStatus::point)
        .endObject();
  }

  private static void point(JsonOutput json, VersionSummary version) {
    json.object()
        .put("version", version.image() + "@" + version.version())
        .put("time", version.created())
        .put("message", Objects.requireNonNullElse(version.message(), ""))
        .put("damaged", version.lost() > 0)
        .put("safety", SafetyImage.isNamed(version.image()))
        .endObject();
  }
}
