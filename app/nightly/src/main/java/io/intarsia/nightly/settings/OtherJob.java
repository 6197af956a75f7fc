package io.intarsia.nightly.settings;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyRun.Setting;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.Retention;
import java.util.List;

/** What another job keeps, according to the settings that its latest run recorded. */
final class OtherJob {
  private final NightlyRun run;
  private final boolean isOnThisHost;
  private final NightlySettings settings;

  OtherJob(NightlyRun run, boolean isOnThisHost) {
    this.run = run;
    this.isOnThisHost = isOnThisHost;
    this.settings = new NightlySettings(run.job(), retentionSettings(run));
  }

  /** With a problem, the job counts as keeping everything. */
  private static Assignments retentionSettings(NightlyRun run) {
    Assignments found = new Assignments();
    for (Setting each : run.settings()) {
      int dot = each.name().lastIndexOf('.');
      String vm = dot > "vm".length() ? each.name().substring("vm.".length(), dot) : null;
      String key = each.name().substring(dot + 1);
      if (key.contains("keep-")
          || key.equals(Key.MANUAL_DAYS.text())
          || key.equals(Key.SKIP.text())
          || key.equals(Key.TIME_ZONE.text())) {
        found.add(vm, key, List.of(each.value()), each.source());
      }
    }
    if (run.failures().stream().anyMatch(step -> step.name().equals("settings"))) {
      found.problem(run.job(), "a setting is wrong");
    }
    return found;
  }

  /** As {@code HOST:FILE}. */
  String name() {
    return run.qualifiedJob();
  }

  /** On this host the settings decide, because the run may have failed before it listed the VMs. */
  boolean backsUp(Vm vm) {
    NightlyStep step = run.stepOf(vm.uuid());
    return isOnThisHost
        ? step != null || !settings.isOn(Key.SKIP, vm)
        : step != null && step.outcome() != NightlyStep.Outcome.SKIPPED;
  }

  Retention retention(Vm vm) {
    return settings.retention(asKnown(vm));
  }

  int manualDays(Vm vm) {
    return settings.manualDays(asKnown(vm));
  }

  int pushManualDays(String destination) {
    return settings.pushManualDays(destination);
  }

  private Vm asKnown(Vm vm) {
    NightlyStep step = run.stepOf(vm.uuid());
    // The job's settings know a renamed VM by the name that it had then.
    String name = step == null ? vm.name() : step.name().replaceFirst("^backup ", "");
    return new Vm(vm.uuid(), name);
  }

  boolean pushesTo(String destination) {
    String recorded = new Setting("", destination, "").value();
    return run.settings().stream()
        .anyMatch(each -> each.name().equals(Key.PUSH.text()) && each.value().equals(recorded));
  }

  Retention pushRetention(String destination) {
    return settings.pushRetention(destination);
  }
}
