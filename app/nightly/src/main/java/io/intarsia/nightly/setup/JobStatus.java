package io.intarsia.nightly.setup;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.IoAction;
import io.intarsia.command.lifecycle.DueTimes;
import io.intarsia.command.lifecycle.RestorePoints;
import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.command.report.MirrorsReport;
import io.intarsia.command.report.NightlyRunReport;
import io.intarsia.command.report.NightlyRunReport.NightlyStateJson;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.CopiedBackups;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.backup.NightlyStep.Outcome;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.overview.UsageHistory;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.ExpectedStore;
import io.intarsia.nightly.HostRuns;
import io.intarsia.nightly.HostVms;
import io.intarsia.nightly.InheritedRetention;
import io.intarsia.nightly.NightlyHost;
import io.intarsia.nightly.StoreConnection;
import io.intarsia.nightly.VmTables;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsProblem;
import io.intarsia.nightly.settings.StaleTable;
import io.intarsia.nightly.setup.NightlyStatusJson.NightlyCopyJson;
import io.intarsia.nightly.setup.NightlyStatusJson.NightlyNoticeJson;
import io.intarsia.nightly.setup.NightlyStatusJson.NightlyRecoveryJson;
import io.intarsia.nightly.setup.NightlyStatusJson.NightlyResultJson;
import io.intarsia.nightly.setup.NightlyStatusJson.NightlyStoreJson;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The output of {@code nightly --status}. A part that cannot be read becomes a problem. */
public final class JobStatus {
  static final Duration STORE_TIMEOUT = Duration.ofMinutes(1);

  private final NightlySettings settings;
  private final NightlyHost host;
  private final List<String> selection;
  private final boolean isBrief;
  private final List<String> problems = new ArrayList<>();
  private final List<BackupStatus> backups = new ArrayList<>();
  private final List<NightlyRun> latest = new ArrayList<>();
  private final List<MirrorStatus> mirrors = new ArrayList<>();
  private final List<CopiedBackups> copied = new ArrayList<>();
  private final List<VmRow> rows = new ArrayList<>();
  private final List<Destination> copies = new ArrayList<>();
  private final List<Destination> overdueCopies = new ArrayList<>();
  private final List<NightlyRun> runs = new ArrayList<>();
  private final List<String> inherited = new ArrayList<>();
  private Schedule schedule = Schedule.NONE;
  private String storeState = "unavailable";
  private boolean isEncrypted;
  private HostVms.@Nullable Libvirt libvirt;
  private @Nullable RestorePoints points;
  private @Nullable DiskSpace space;
  private @Nullable NightlyRun lastRun;

  /**
   * @param selection the names or UUIDs of the VMs to show; none for all
   * @param isBrief whether to leave out what takes a read for each VM or backup
   */
  public JobStatus(
      NightlySettings settings, NightlyHost host, List<String> selection, boolean isBrief) {
    this.host = host;
    this.settings = settings;
    this.selection = selection;
    this.isBrief = isBrief;
    attempt(() -> libvirt = HostVms.Libvirt.of(host, host.vms()));
    List<Vm> stopped = stoppedVms();
    FutureTask<Map<Vm, String>> rollbacks = new FutureTask<>(() -> host.pendingRollbacks(stopped));
    Threads.ahead("rollbacks", rollbacks);
    try (StoreConnection store =
        new StoreConnection(host, settings.store().location(), STORE_TIMEOUT)) {
      attempt(() -> readStore(store));
      checkTables(store);
      attempt(this::checkRetention);
      attempt(() -> schedule = Schedule.of(settings));
      readRuns();
      DueTimes due = new DueTimes(latest, name -> store.call(it -> it.backups().runsOn(name)));
      TimerRuns timer = schedule.isOn() ? new TimerRuns(schedule.times()) : null;
      attempt(() -> readVms(store, due, timer));
      attempt(() -> readCopies(due, timer));
    }
    attempt(() -> Threads.await(rollbacks).forEach(this::reportRollback));
    problems.addAll(0, settings.problems().stream().map(SettingsProblem::sentence).toList());
  }

  private void attempt(IoAction part) {
    try {
      part.run();
    } catch (IOException e) {
      problems.add(Failure.of(e).message());
    }
  }

  private boolean isSelected(Vm vm) {
    return selection.isEmpty() || selection.stream().anyMatch(vm::is);
  }

  private List<Vm> stoppedVms() {
    HostVms.Libvirt found = libvirt;
    return found == null
        ? List.of()
        : found.defined().stream()
            .filter(vm -> isSelected(vm) && !found.running().contains(vm.uuid()))
            .toList();
  }

  private void readStore(StoreConnection store) throws IOException {
    ExpectedStore expected = new ExpectedStore(settings, host, store);
    if (expected.isNew()) {
      storeState = "new";
      return;
    }
    backups.addAll(
        store.call(it -> isBrief ? StoredBackups.listBriefly(it.backups()) : it.backups().list()));
    isEncrypted = store.call(library -> library.backups().isEncrypted());
    storeState = "ready";
    attempt(expected::check);
    attempt(() -> points = store.call(library -> new RestorePoints(library, backups)));
    attempt(() -> space = store.call(library -> space(library.backups())).orElse(null));
    if (settings.isOn(Key.MIRROR) || settings.isOn(Key.RECOVER_FROM)) {
      attempt(() -> mirrors.addAll(store.call(library -> library.backups().mirrors())));
    }
    if (Stream.of(Key.MIRROR, Key.PUSH, Key.RECOVER_FROM).anyMatch(settings::isOn)) {
      attempt(() -> copied.addAll(store.call(library -> library.backups().copies())));
    }
    store
        .call(library -> library.backups().latestRuns())
        .forEach(run -> latest.add(run.checkedOnThisHost()));
    latest.forEach(run -> backups.replaceAll(run::applyTo));
  }

  private static Optional<DiskSpace> space(BackupRecords records) throws IOException {
    if (!(records instanceof StoredBackups local) || local.workspaces().location().isMirror()) {
      return Optional.empty();
    }
    StoreUse use = local.workspaces().call(UsageHistory::withDisk);
    return Optional.ofNullable(DiskSpace.of(use, LocalDate.now(ZoneOffset.UTC)));
  }

  /** A table that seems to match no VM may be for one that could not be listed. */
  private void checkTables(StoreConnection store) {
    VmTables tables =
        new VmTables(settings, libvirt == null ? List.of() : libvirt.defined(), backups, store);
    if (problems.isEmpty()) {
      tables.check();
    } else {
      tables.follow();
    }
  }

  /** Reads no backups, so the policy of a VM's former host may appear only after the next run. */
  private void checkRetention() throws IOException {
    if (storeState.equals("ready") && libvirt != null) {
      InheritedRetention inheritance = new InheritedRetention(settings, host.name());
      List<Vm> vms = inheritance.expectedVms(libvirt.defined(), backups);
      inherited.addAll(inheritance.warnings(inheritance.policies(latest).otherJobs(), vms));
      inherited.forEach(settings::addWarning);
    }
  }

  private void readRuns() {
    NightlyRun stored =
        latest.stream()
            .filter(run -> run.host().equals(host.name()) && run.job().equals(settings.job()))
            .findFirst()
            .orElse(null);
    runs.addAll(new HostRuns(settings).remembered().with(stored));
    lastRun = runs.isEmpty() ? null : runs.getFirst();
  }

  private void readVms(StoreConnection store, DueTimes due, @Nullable TimerRuns timer)
      throws IOException {
    RestorePoints found = points;
    Map<String, String> unlisted = new LinkedHashMap<>();
    if (found != null) {
      attempt(() -> unlisted.putAll(store.bounded(found::unlisted)));
    }
    for (VmLife vm :
        new HostVms(settings, libvirt, due)
            .lives(backups, unlisted, timer == null ? null : timer::after)) {
      if (isSelected(new Vm(vm.uuid(), vm.name()))) {
        rows.add(new VmRow(vm, found == null ? 0 : found.count(vm.uuid()), List.of(), List.of()));
      }
    }
    if (found != null && !isBrief) {
      readPoints(store, found);
    }
  }

  private void readPoints(StoreConnection store, RestorePoints found) {
    List<String> uuids = rows.stream().map(row -> row.vm().uuid()).toList();
    Map<String, List<VersionSummary>> removed = new HashMap<>();
    attempt(() -> removed.putAll(store.bounded(() -> found.removed(uuids))));
    rows.replaceAll(row -> {
      String uuid = row.vm().uuid();
      List<VersionSummary> own = new ArrayList<>();
      attempt(() -> own.addAll(store.bounded(() -> found.of(uuid))));
      return new VmRow(row.vm(), own.size(), own, removed.getOrDefault(uuid, List.of()));
    });
  }

  /** A copy is overdue by the same rule as a backup. */
  private void readCopies(DueTimes due, @Nullable TimerRuns timer) throws IOException {
    copies.addAll(Destination.all(settings, mirrors, copied, lastRun));
    Instant now = Instant.now();
    for (Destination copy : copies) {
      Instant updated = copy.updated();
      if (updated == null
          ? !backups.isEmpty()
          : updated.plus(maxAge(updated, due, timer)).isBefore(now)) {
        overdueCopies.add(copy);
      }
    }
  }

  private Duration maxAge(Instant updated, DueTimes due, @Nullable TimerRuns timer) {
    NightlyRun job = lastRun;
    return settings.isSet(Key.MAX_AGE)
        ? Durations.parse(settings.get(Key.MAX_AGE))
        : DueTimes.maxAge(
            updated,
            () ->
                timer != null
                    ? timer.after(updated)
                    : job == null ? null : due.runAfter(job, updated),
            Instant.now());
  }

  /** After a reboot, nothing else tells the user about an interrupted rollback. */
  private void reportRollback(Vm vm, String backup) {
    problems.add(
        "%s cannot start until its rollback to %s has finished; if that was interrupted, repeat it"
            .formatted(vm.name(), backup));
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

  public void text(TextOutput text) throws IOException {
    text.line(MessageLine.of("store: %s (%s)".formatted(settings.store().location(), storeState)));
    if (space != null) {
      text.line(
          "free space: "
              + Sizes.text(space.freeBytes())
              + (space.full() == null ? "" : ", until about " + space.full()));
    }
    for (Destination copy : copies) {
      String age =
          copy.updated() == null
              ? "no known update"
              : MirrorsReport.age(copy.updated(), Instant.now(), " old");
      text.line(MessageLine.of(copy.kind().text() + " " + copy.name() + ": " + age));
    }
    text.line("timer: " + (schedule.isOn() ? schedule.time() : "off"));
    if (lastRun != null) {
      text.line(NightlyRunReport.headline(lastRun));
    }
    if (!rows.isEmpty()) {
      VmRow.text(text.line(), rows, !storeState.equals("unavailable"));
    }
    for (VmRow row : rows) {
      if (!selection.isEmpty() && !row.points().isEmpty()) {
        row.pointsText(text.line());
      }
    }
  }

  public Record json() {
    Actions actions = new Actions(settings, host.libvirtUri());
    boolean hasStore = !storeState.equals("unavailable") && !settings.isOn(Key.RECOVER_FROM);
    List<NightlyNoticeJson> notices = new ArrayList<>();
    for (StaleTable table : settings.staleTables()) {
      notices.add(
          new NightlyNoticeJson(
              SettingsProblem.sentence(table.message()), List.of(actions.of(table))));
    }
    for (String message : hasStore ? inherited : List.<String>of()) {
      notices.add(new NightlyNoticeJson(message, List.of(actions.reviewRetention())));
    }
    return new NightlyStatusJson(
        settings.job(),
        problems(),
        NightlyFormJson.of(settings, schedule),
        schedule.isOn() ? host.nextRun() : null,
        NightlyStoreJson.of(storeState, isEncrypted, space),
        Optional.ofNullable(settings.store().recoverFrom())
            .map(mirror -> NightlyRecoveryJson.of(mirror, settings)),
        actions.storeArguments(),
        actions.libvirtUri(),
        Optional.ofNullable(lastRun).map(NightlyStateJson::of),
        steps(),
        runs.stream().map(NightlyResultJson::of).toList(),
        copies.stream()
            .map(copy -> NightlyCopyJson.of(copy, overdueCopies.contains(copy)))
            .toList(),
        notices,
        rows.stream().map(row -> NightlyBackupsJson.of(row, actions, copies, hasStore)).toList());
  }
}
