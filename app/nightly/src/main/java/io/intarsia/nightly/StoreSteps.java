package io.intarsia.nightly;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.BootRotation;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.mirror.KnownMirrors;
import io.intarsia.mirror.Remote;
import io.intarsia.nightly.settings.JobStoreSettings;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The steps that concern the whole store. */
record StoreSteps(NightlySettings settings, StepCommands commands, StoreConnection store) {

  /** Verification comes first, so that tonight's backups store lost data again. */
  Map<String, Step.Work> beforeBackups() {
    return settings.general().verify() != null && !settings.store().isRemote()
        ? Map.of("verify", this::verify)
        : Map.of();
  }

  /**
   * gc runs even after a failure, because the store may be full.
   *
   * @param isPrepared false if before-job has failed
   */
  Map<String, Step.Work> afterBackups(boolean isPrepared) {
    Map<String, Step.Work> steps = pushes();
    if (settings.general().testBoot().percent() > 0) {
      steps.put("test-boot", this::testBoot);
    }
    if (settings.general().gc()) {
      steps.put("gc", this::gc);
    }
    steps.putAll(mirrors(isPrepared));
    return steps;
  }

  /** Those of the steps after the backups that copy them elsewhere. */
  Map<String, Step.Work> copies(boolean isPrepared) {
    Map<String, Step.Work> steps = pushes();
    steps.putAll(mirrors(isPrepared));
    return steps;
  }

  /**
   * The destinations share one rotation of the VMs to verify. In a fixed order, each of them could
   * get the same VMs every time.
   */
  private Map<String, Step.Work> pushes() {
    List<String> destinations = new ArrayList<>(settings.general().push().destinations());
    Collections.shuffle(destinations);
    return steps(Key.PUSH, destinations, to -> step -> push(step, to));
  }

  /** The store remembers only each VM's last push, whatever its destination. */
  private void push(Step step, String destination) throws IOException {
    Instant start = Instant.now();
    if (commands.require(step, commands.push(destination)) == ExitStatus.DONE) {
      try {
        new HostState(settings).setPushed(destination, start);
      } catch (IOException e) {
        DebugLog.ignored("cannot remember the push", e);
      }
    }
  }

  private Map<String, Step.Work> mirrors(boolean isPrepared) {
    return steps(
        Key.MIRROR,
        settings.general().mirror().destinations(),
        to -> step -> mirror(step, to, isPrepared));
  }

  private Map<String, Step.Work> steps(
      Key key, List<String> destinations, Function<String, Step.Work> work) {
    Map<String, Step.Work> steps = new LinkedHashMap<>();
    for (String destination : destinations) {
      String shown = Passwords.hidden(settings.withoutSecrets(destination));
      String name = destinations.size() == 1 ? key.text() : key.text() + " " + shown;
      // Two destinations may differ only in their credentials.
      String unique = steps.containsKey(name) ? name + " (" + (steps.size() + 1) + ")" : name;
      steps.put(unique, work.apply(destination));
    }
    return steps;
  }

  private void verify(Step step) throws IOException {
    String directory = settings.store().location();
    List<String> words = List.of("verify", "--sample=" + settings.general().verify());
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
    double percent = settings.general().testBoot().percent();
    List<BackupStatus> vms = store.call(library -> library.backups().list());
    for (String version : BootRotation.next(vms, percent)) {
      try {
        if (settings.general().verify() != null) {
          commands.require(step, List.of("verify", version));
        }
        int status = commands.run(step, commands.testBoot(version, hasPassedBefore(version, vms)));
        if (status != ExitStatus.DONE && status != ExitStatus.BOOT_UNKNOWN) {
          step.fail(version + " did not pass its boot test");
        }
      } catch (LibraryException e) {
        step.fail(version + ": " + e.getMessage());
      }
    }
  }

  private static boolean hasPassedBefore(String version, List<BackupStatus> vms) {
    return vms.stream()
        .filter(vm -> vm.lastGood() != null && version.startsWith(vm.lastGood().image() + "@"))
        .flatMap(vm -> Stream.ofNullable(vm.check(BackupCheck.Kind.BOOTED)))
        .anyMatch(BackupCheck::hasEverPassed);
  }

  /** A new mirror would fill the mount point of a disk that before-job has failed to mount. */
  private void mirror(Step step, String destination, boolean isPrepared) throws IOException {
    KnownMirrors known = new KnownMirrors(settings.store().path());
    if (isPrepared || store.bounded(() -> known.contains(destination))) {
      if (commands.require(step, commands.mirror(destination)) == ExitStatus.DONE) {
        reportRepair(step, destination);
      }
    } else {
      step.skip("a new mirror is not started after before-job has failed");
    }
  }

  /** Without verification, {@code mirror} only warns about the damaged files that it replaces. */
  private void reportRepair(Step step, String destination) throws IOException {
    String name = Remote.statusName(destination);
    for (MirrorStatus mirror : store.call(library -> library.backups().mirrors())) {
      MirrorStatus.Run update = mirror.lastUpdate();
      if (mirror.destination().equals(name) && update.result() == MirrorStatus.Result.REPAIRED) {
        step.failQuietly(update.message(), ExitStatus.DAMAGE_FOUND);
      }
    }
  }

  private void gc(Step step) throws IOException {
    if (!settings.problems().isEmpty()) {
      step.skip("a setting is wrong");
    } else if (settings.store().kind() == JobStoreSettings.Kind.URL) {
      step.skip("a server frees its own space"); // tokens rarely have permission to run gc
    } else {
      commands.require(step, List.of("gc"));
    }
  }
}
