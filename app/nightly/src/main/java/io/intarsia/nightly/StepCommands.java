package io.intarsia.nightly;

import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.RateLimit;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.history.Retention;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Turns the settings into commands of Intarsia, and runs them for a step. */
record StepCommands(NightlySettings settings, NightlyHost host) {

  List<String> worker() {
    List<String> words = new ArrayList<>(List.of("backup", "--worker"));
    option(words, "--connect", Key.CONNECT);
    option(words, "--key-file", Key.KEY_FILE);
    return words;
  }

  /** A skipped VM is backed up only on request, and the policy was not written for it. */
  BackupTask backup(Vm vm) {
    Tracking tracking = settings.isOn(Key.CHECKPOINT, vm) ? Tracking.CHECKPOINT : Tracking.NONE;
    RateLimit limit =
        settings.isOn(Key.LIMIT_RATE, vm)
            ? Converters.rate(settings.get(Key.LIMIT_RATE, vm))
            : RateLimit.NONE;
    return new BackupTask(
        vm,
        null,
        settings.list(Key.EXCLUDE_DISKS, vm),
        settings.isOn(Key.SCRATCH, vm) ? settings.get(Key.SCRATCH, vm) : null,
        settings.get(Key.CHECKPOINT, vm).equals("memory") ? Tracking.BITMAPS : tracking,
        settings.isOn(Key.FREEZE, vm),
        limit.bytesPerSecond(),
        false,
        settings.isOn(Key.SKIP, vm) ? Retention.NOTHING : settings.retention(vm));
  }

  List<String> push(String destination) {
    List<String> words = new ArrayList<>(List.of("push", "--backups", destination));
    option(words, "--limit-rate", Key.PUSH_LIMIT_RATE);
    option(words, "--from-key-file", Key.PUSH_KEY_FILE);
    option(words, "--verify", Key.PUSH_VERIFY);
    keep(words, settings.pushRetention(destination));
    return words;
  }

  List<String> mirror(String destination) {
    List<String> words = new ArrayList<>(List.of("mirror", destination));
    option(words, "--limit-rate", Key.MIRROR_LIMIT_RATE);
    option(words, "--verify", Key.MIRROR_VERIFY);
    return words;
  }

  List<String> testBoot(String version) {
    List<String> words = new ArrayList<>(List.of("test-boot", version));
    words.add("--timeout=" + settings.duration(Key.TEST_BOOT_TIMEOUT, null).toSeconds());
    option(words, "--memory", Key.TEST_BOOT_MEMORY);
    option(words, "--cpus", Key.TEST_BOOT_CPUS);
    option(words, "--firmware", Key.TEST_BOOT_FIRMWARE);
    option(words, "--output", Key.TEST_BOOT_OUTPUT);
    if (!settings.isOn(Key.TEST_BOOT_KVM)) {
      words.add("--no-kvm");
    }
    return words;
  }

  private void option(List<String> words, String option, Key key) {
    if (settings.isOn(key)) {
      words.add(option + "=" + settings.get(key));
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
    option(whole, "--key-file", Key.KEY_FILE);
    Duration timeout = settings.duration(Key.STEP_TIMEOUT, null);
    if (words.getFirst().equals("test-boot")) {
      timeout = timeout.plus(settings.duration(Key.TEST_BOOT_TIMEOUT, null));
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
