package io.intarsia.nightly;

import io.intarsia.backup.policy.JobRetention;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.text.NameList;
import io.intarsia.command.report.NightlyRunReport;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.RetentionPlan;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.AttachedDisks;
import io.intarsia.nightly.NarrowingPreview.NightlyInheritedJson;
import io.intarsia.nightly.settings.Kept;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the job would do now. It runs no hook and changes nothing. */
public final class DryRun {
  /**
   * @param skipped why the VM would not be backed up, or null
   * @param removed the versions that would be removed after its backup, as {@code NAME@V}
   */
  private record Plan(Vm vm, String retention, @Nullable String skipped, List<String> removed) {}

  private final NightlySettings settings;
  private final NightlyHost host;
  private final List<String> steps = new ArrayList<>();
  private final List<Plan> plans = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private @Nullable NarrowingPreview narrowing;

  public DryRun(NightlySettings settings, NightlyHost host) throws IOException {
    this.settings = settings;
    this.host = host;
    Notifier.mail(settings);
    try (StoreConnection store = NightlyJob.link(settings, host, NightlyJob.STORE_TIMEOUT)) {
      planSteps(new StoreSteps(settings, new StepCommands(settings, host), store));
      boolean hasStore = canOpen(store);
      List<Vm> vms = vms(store, hasStore);
      for (Vm vm : vms) {
        Plan plain = new Plan(vm, settings.retentionText(vm), null, List.of());
        if (settings.of(vm).skip()) {
          plans.add(new Plan(vm, "all", "excluded by the settings", List.of()));
        } else {
          plans.add(hasStore ? store.call(library -> withHistory(plain, library)) : plain);
        }
      }
    }
    errors.addAll(0, settings.problems());
    warnings.addAll(0, settings.warnings());
  }

  private void planSteps(StoreSteps storeSteps) {
    if (settings.general().beforeJob() != null) {
      steps.add(Key.BEFORE_JOB.text());
    }
    steps.addAll(storeSteps.beforeBackups().keySet());
    steps.add("backup");
    steps.addAll(storeSteps.afterBackups(true).keySet());
    if (settings.general().afterJob() != null) {
      steps.add(Key.AFTER_JOB.text());
    }
  }

  private boolean canOpen(StoreConnection store) {
    try {
      ExpectedStore expected = new ExpectedStore(settings, host, store);
      if (expected.isYetToBeCreated()) {
        warnings.add("the store " + settings.store().location() + " does not exist yet");
        return false;
      }
      expected.check();
      return true;
    } catch (IOException e) {
      String why = Failure.of(e).message();
      if (settings.general().beforeJob() != null) {
        warnings.add("removals are not shown, because before-job has not run: " + why);
      } else {
        errors.add(why);
      }
      return false;
    }
  }

  private List<Vm> vms(StoreConnection store, boolean hasStore) {
    try {
      List<Vm> vms = host.vms();
      SettingsCheck check = new SettingsCheck(settings, host, store);
      check.run(vms);
      check.warnOfSharedDisk(vms, warnings::add);
      if (hasStore) {
        check.respectOtherJobs(vms);
        previewNarrowing(store, vms, check.listed());
        new RecentBackups(settings, host, store, vms).find(List.of()).forEach(this::report);
      }
      return vms;
    } catch (IOException e) {
      errors.add(Failure.of(e).message());
      return List.of();
    }
  }

  private void previewNarrowing(StoreConnection store, List<Vm> defined, List<BackupStatus> listed)
      throws IOException {
    InheritedRetention inheritance = new InheritedRetention(settings, host.name());
    var wider = settings.otherJobs().wider(inheritance.expectedVms(defined, listed));
    if (!wider.isEmpty()) {
      List<Vm> vms = settings.included(Vm.known(defined, listed));
      narrowing =
          new NarrowingPreview(
              settings,
              inheritance.otherJobs(store, vms),
              wider,
              vms,
              (vm, kept) -> store.call(library -> predict(library, vm, kept)));
    }
  }

  private void report(RecentBackups.Finding finding) {
    (finding.isOverdue() ? errors : warnings).add(finding.vm() + ": " + finding.text());
  }

  private Plan withHistory(Plan plan, LibraryServices library) throws IOException {
    Vm vm = plan.vm();
    String image = ImageName.of(library, vm);
    String other = OtherHost.of(library, image, vm, host.name());
    if (other != null && !host.isRunning(vm)) {
      String why = "it is off, and its newest backup came from " + other;
      return new Plan(vm, plan.retention(), why, List.of());
    }
    List<String> removed = new ArrayList<>();
    for (VersionSummary each : predict(library, vm, settings.otherJobs().kept(vm))) {
      if (!isSpared(library, each.reference())) {
        removed.add(image + "@" + each.version());
      }
    }
    return new Plan(vm, plan.retention(), null, removed);
  }

  private List<VersionSummary> predict(LibraryServices library, Vm vm, Kept kept)
      throws IOException {
    String image = ImageName.of(library, vm);
    try {
      List<Integer> numbers =
          JobRetention.predict(
              library,
              image,
              kept.retention(),
              kept.manualDays(),
              policy ->
                  RetentionPlan.afterBackup(
                      library.versions(image),
                      library.removed(image),
                      AttachedDisks.of(library::cat, image),
                      vm.uuid(),
                      Set.copyOf(settings.of(vm).excludedDisks()),
                      policy,
                      Instant.now()));
      Set<Integer> expired = new HashSet<>(numbers);
      library.inspection().cloudVersions(image).stream()
          .filter(CloudVersion::used)
          .forEach(each -> expired.remove(each.version()));
      return library.versions(image).stream()
          .filter(each -> expired.contains(each.version()))
          .toList();
    } catch (NotFoundException e) {
      return List.of(); // this would be its first backup
    }
  }

  private boolean isSpared(LibraryServices library, ImageReference version) throws IOException {
    try {
      RemoveResult removal = library.remove(version, true);
      removal.neededBases().forEach(base -> warnings.add(base.spared()));
      if (removal.neededBases().isEmpty()) {
        warnings.addAll(removal.warnings());
      }
      return !removal.neededBases().isEmpty();
    } catch (LibraryException e) {
      String warning = "old backups would not be removed: " + e.getMessage();
      if (!warnings.contains(warning)) {
        warnings.add(warning);
      }
      return false;
    }
  }

  /** What would make the job fail. */
  public List<String> errors() {
    return errors;
  }

  public List<String> warnings() {
    return warnings;
  }

  public void text(TextOutput text) throws IOException {
    NightlyRunReport.settings(text, settings.inForce(true));
    text.line().line("steps: " + String.join(", ", steps));
    if (!plans.isEmpty()) {
      text.line();
      new Columns<Plan>()
          .left("VM", plan -> MessageLine.of(plan.vm().name()))
          .left("KEEP", Plan::retention)
          .left(
              "WOULD REMOVE",
              plan -> plan.removed().isEmpty() ? "-" : NameList.of(plan.removed(), " "))
          .left(
              "ACTION",
              plan ->
                  plan.skipped() == null ? "back up" : MessageLine.of("skip: " + plan.skipped()))
          .print(text, plans);
    }
    if (narrowing != null) {
      narrowing.text(text);
    }
  }

  /// @param errors wrong settings, and other reasons for which the job would fail
  /// @param inherited present if an [inherited
  ///   policy](../guides/backup-nightly.md#inherited-retention) keeps more than the settings
  private record NightlyPlanJson(
      List<NightlyRun.Setting> settings,
      List<String> steps,
      List<String> errors,
      List<NightlyVmJson> vms,
      Optional<NightlyInheritedJson> inherited) {}

  public Record json() {
    return new NightlyPlanJson(
        settings.inForce(true),
        steps,
        errors,
        plans.stream().map(NightlyVmJson::of).toList(),
        Optional.ofNullable(narrowing).map(NarrowingPreview::json));
  }

  /// @param skipped why the VM would not be backed up
  /// @param removed the `NAME@V` that would be removed after its backup
  record NightlyVmJson(
      String vm, String uuid, String retention, @Nullable String skipped, List<String> removed) {
    static NightlyVmJson of(Plan plan) {
      return new NightlyVmJson(
          plan.vm().name(), plan.vm().uuid(), plan.retention(), plan.skipped(), plan.removed());
    }
  }
}
