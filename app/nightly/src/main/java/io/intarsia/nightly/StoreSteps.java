package io.intarsia.nightly;

import io.intarsia.command.ExitStatus;
import io.intarsia.library.backup.BootRotation;
import io.intarsia.library.error.LibraryException;
import io.intarsia.mirror.KnownMirrors;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The steps that concern the whole store. */
record StoreSteps(NightlySettings settings, StepCommands commands, StoreConnection store) {

  /** Creates only the packaged store. Any other that is missing may be on an unmounted disk. */
  void createIfDefault(Step step) throws IOException {
    Path directory = Path.of(settings.get(Key.STORE));
    if (!settings.isDefault(Key.STORE) || store.bounded(() -> Store.exists(directory))) {
      return;
    }
    if (settings.isOn(Key.KEY_FILE)
        || !settings.environment().getOrDefault("INTARSIA_KEY_COMMAND", "").isEmpty()) {
      throw new LibraryException(
          "a key is configured, but there is no store in "
              + directory
              + "; create one with 'intarsia init --encrypt'");
    }
    commands.require(step, List.of("init"));
  }

  /** Verification comes first, so that tonight's backups store lost data again. */
  Map<String, Step.Work> beforeBackups() {
    return settings.isOn(Key.VERIFY) && !settings.hasRemoteStore()
        ? Map.of("verify", this::verify)
        : Map.of();
  }

  /**
   * gc runs even after a failure, because the store may be full.
   *
   * @param isPrepared false if before-job has failed
   */
  Map<String, Step.Work> afterBackups(boolean isPrepared) {
    Map<String, Step.Work> steps = new LinkedHashMap<>();
    if (settings.isOn(Key.PUSH)) {
      steps.put("push", step -> commands.require(step, commands.push()));
    }
    if (settings.isOn(Key.TEST_BOOT)) {
      steps.put("test-boot", this::testBoot);
    }
    if (settings.isOn(Key.GC)) {
      steps.put("gc", this::gc);
    }
    if (settings.isOn(Key.MIRROR)) {
      steps.put("mirror", step -> mirror(step, isPrepared));
    }
    return steps;
  }

  private void verify(Step step) throws IOException {
    String directory = settings.get(Key.STORE);
    List<String> words = List.of("verify", "--sample=" + settings.get(Key.VERIFY));
    if (!store.bounded(() -> Files.isDirectory(Path.of(directory)))) {
      step.skip("the job does not verify a cluster");
      return;
    }
    int status = commands.run(step, words);
    if (status == ExitStatus.DAMAGE_FOUND) {
      step.note(
          "the store "
              + directory
              + " is damaged: check its disk, then run 'intarsia verify' and 'intarsia repair'");
    }
    if (status != ExitStatus.DONE) {
      StepCommands.fail(step, words, status);
    }
  }

  private void testBoot(Step step) throws IOException {
    double percent = Double.parseDouble(settings.get(Key.TEST_BOOT).replace("%", ""));
    for (String version : store.call(it -> BootRotation.next(it.backups().list(), percent))) {
      try {
        if (settings.isOn(Key.VERIFY)) {
          commands.require(step, List.of("verify", version));
        }
        int status = commands.run(step, commands.testBoot(version));
        if (status != ExitStatus.DONE && status != ExitStatus.BOOT_UNKNOWN) {
          step.fail(version + " did not pass its boot test");
        }
      } catch (LibraryException e) {
        step.fail(version + ": " + e.getMessage());
      }
    }
  }

  /** A new mirror would fill the mount point of a disk that before-job has failed to mount. */
  private void mirror(Step step, boolean isPrepared) throws IOException {
    KnownMirrors known = new KnownMirrors(Path.of(settings.get(Key.STORE)));
    if (isPrepared || store.bounded(() -> known.contains(settings.get(Key.MIRROR)))) {
      commands.require(step, commands.mirror());
    } else {
      step.skip("a new mirror is not started after before-job has failed");
    }
  }

  private void gc(Step step) throws IOException {
    if (!settings.problems().isEmpty()) {
      step.skip("a setting is wrong");
    } else if (settings.get(Key.STORE).contains("://")) {
      step.skip("a server frees its own space"); // tokens rarely have permission to run gc
    } else {
      commands.require(step, List.of("gc"));
    }
  }
}
