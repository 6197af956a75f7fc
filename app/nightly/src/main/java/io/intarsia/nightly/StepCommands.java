package io.intarsia.nightly;

import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.take.Vm;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.history.Retention;
import io.intarsia.nightly.settings.JobSettings;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.VmSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the settings into commands of Intarsia, and runs them for a step. */
record StepCommands(NightlySettings settings, NightlyHost host) {

  List<String> worker() {
    List<String> words = new ArrayList<>(List.of("backup", "--worker"));
    option(words, "--connect", settings.general().connect());
    option(words, "--key-file", settings.store().keyFile());
    return words;
  }

  BackupTask backup(Vm vm, Retention retention, boolean isManual) {
    VmSettings own = settings.of(vm);
    return new BackupTask(
        vm,
        null,
        own.excludedDisks(),
        own.scratch(),
        own.tracking(),
        own.freeze(),
        own.bytesPerSecond(),
        false,
        retention,
        own.drop(),
        isManual,
        settings.manualDays(vm));
  }

  List<String> push(String destination) {
    JobSettings.Push push = settings.general().push();
    List<String> words = new ArrayList<>(List.of("push", "--backups", destination));
    option(words, "--limit-rate", push.limitRate());
    option(words, "--from-key-file", push.keyFile());
    option(words, "--verify", push.verify());
    keep(words, settings.pushRetention(destination));
    words.add("--manual-days=" + settings.pushManualDays(destination));
    return words;
  }

  List<String> mirror(String destination) {
    JobSettings.Mirror mirror = settings.general().mirror();
    List<String> words = new ArrayList<>(List.of("mirror", destination));
    option(words, "--limit-rate", mirror.limitRate());
    option(words, "--verify", mirror.verify());
    return words;
  }

  List<String> testBoot(String version, boolean hasPassedBefore) {
    JobSettings.TestBoot boot = settings.general().testBoot();
    List<String> words = new ArrayList<>(List.of("test-boot", version));
    words.add("--timeout=" + boot.timeout().toSeconds());
    option(words, "--memory", boot.memory());
    option(words, "--cpus", boot.cpus());
    option(words, "--firmware", boot.firmware());
    option(words, "--output", boot.output());
    if (hasPassedBefore) {
      words.add("--passed-before");
    }
    if (!boot.kvm()) {
      words.add("--no-kvm");
    }
    return words;
  }

  private static void option(List<String> words, String option, @Nullable String value) {
    if (value != null) {
      words.add(option + "=" + value);
    }
  }

  private void keep(List<String> words, Retention kept) {
    kept.counts().forEach((rule, count) -> words.add("--keep-" + rule + "=" + count));
    if (!kept.equals(Retention.NOTHING)) {
      words.add("--time-zone=" + Objects.requireNonNullElse(kept.timeZone(), "UTC"));
    }
  }

  /** Runs a command, and fails the step unless its status is 0. Returns the status. */
  int require(Step step, List<String> words) throws IOException {
    int status = run(step, words);
    if (status != ExitStatus.DONE) {
      fail(step, words, status);
    }
    return status;
  }

  int run(Step step, List<String> words) throws IOException {
    List<String> whole = new ArrayList<>(words);
    option(whole, "--key-file", settings.store().keyFile());
    Duration timeout = settings.general().stepTimeout();
    if (words.getFirst().equals("test-boot")) {
      timeout = timeout.plus(settings.general().testBoot().timeout());
    }
    step.takeLastError();
    return host.intarsia(whole, timeout, step::out, step::err);
  }

  static void fail(Step step, List<String> words, int status) {
    String lastError = step.takeLastError();
    if (status == ExitStatus.DAMAGE_FOUND) {
      step.failQuietly(lastError.isEmpty() ? "damage was found" : lastError, status);
    } else if (lastError.isEmpty() || status > 128) {
      String how =
          status > 128 ? "was ended by signal " + (status - 128) : "exited with status " + status;
      step.fail("'intarsia " + words.getFirst() + "' " + how);
    } else {
      step.failQuietly(lastError, ExitStatus.FAILED);
    }
  }
}
