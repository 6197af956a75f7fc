package io.intarsia.nightly;

import io.intarsia.backup.take.BackupForecast;
import io.intarsia.backup.take.ImageName;
import io.intarsia.backup.take.OtherHost;
import io.intarsia.backup.take.Vm;
import io.intarsia.catalog.Gap;
import io.intarsia.command.ExitStatus;
import io.intarsia.library.backup.DecryptedCopies;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.Retention;
import io.intarsia.library.transfer.SpaceLeft;
import io.intarsia.nightly.Checklist.Status;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsProblem;
import io.intarsia.nightly.settings.VmSettings;
import io.intarsia.remote.client.StoreProbe;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tests what the job needs, without making a backup or recording anything. It runs no hook, because
 * a hook may stop a service or report to a monitor.
 */
public final class Preflight {
  private final NightlySettings settings;
  private final NightlyHost host;
  private final Checklist checks;
  private boolean isStoreNew;

  /**
   * @param starting receives the name of each check that may take a while
   */
  public Preflight(NightlySettings settings, NightlyHost host, Consumer<String> starting) {
    this.settings = settings;
    this.host = host;
    this.checks = new Checklist(settings, starting);
  }

  public Checklist run() throws IOException {
    Notifier notifier = new Notifier(settings);
    DestinationChecks destinations = new DestinationChecks(settings, host, checks);
    List<Vm> vms = new ArrayList<>();
    boolean hasStore;
    try (StoreConnection store = NightlyJob.link(settings, host, NightlyJob.STORE_TIMEOUT)) {
      String name = settings.store().location();
      hasStore =
          checks.run(
              "store",
              name + " is writable",
              new Remedies(Key.STORE, name)::of,
              step -> checkStore(step, store));
      if (!hasStore) {
        store.giveUp();
      }
      if (checks.run(
          "libvirt",
          "the connection works",
          _ -> "start libvirt, run the command as root, or change the setting 'connect'",
          step -> listVms(step, vms))) {
        SettingsCheck check = new SettingsCheck(settings, host, store);
        check.run(vms);
        if (hasStore && settings.store().isRemote()) {
          checkRetention(store, vms);
        }
        if (hasStore && !isStoreNew) {
          check.respectOtherJobs(vms);
        }
        if (hasStore) {
          checkDisks(store, vms);
        }
      }
    }
    reportSettings();
    checkScratch(vms);
    String sharedDisk = hasStore ? host.sharedDisk(vms) : null;
    if (sharedDisk != null) {
      checks.add("disk", Status.WARNING, sharedDisk, SettingsCheck.sharedDiskRemedy(settings));
    }
    if (hasStore) {
      destinations.run(isStoreNew);
    } else {
      destinations.skip();
    }
    notifier.test(checks);
    reportHooks(vms);
    checkTimer();
    return checks;
  }

  private void checkRetention(StoreConnection store, List<Vm> vms) throws IOException {
    if (vms.stream().map(settings::retention).allMatch(Retention.NOTHING::equals)) {
      return;
    }
    checks.run(
        "retention",
        "old backups can be removed",
        new Remedies(Key.STORE, settings.store().location())::of,
        step ->
            store.call(library -> {
              StoreProbe.run(library.transfer(), /* removes= */ true, step::note);
              return true;
            }));
  }

  private void checkStore(Step step, StoreConnection store) throws IOException {
    ExpectedStore expected = new ExpectedStore(settings, host, store);
    isStoreNew = expected.isYetToBeCreated();
    if (isStoreNew) {
      expected.requireNoKey();
      step.note("it has no store yet; the first run creates one");
    } else {
      // Unlike this process, a command has no terminal on which to ask for a passphrase.
      if (new StepCommands(settings, host).require(step, List.of("backups", "--runs", "--quiet"))
          != ExitStatus.DONE) {
        return;
      }
      expected.check();
      store.call(library -> {
        StoreProbe.run(library.transfer(), /* removes= */ false, step::note);
        return true;
      });
    }
    if (isStoreNew) {
      store.bounded(() -> {
        checkSpace(step, settings.store().path());
        return true;
      });
    }
  }

  private void checkDisks(StoreConnection store, List<Vm> vms) throws IOException {
    for (Vm vm : settings.included(vms)) {
      String check = "vm " + vm.name();
      try {
        boolean isRunning = host.isRunning(vm);
        if (isRunning || isStoreNew || isBackedUpHere(store, vm)) {
          checkBackup(check, store, vm, isRunning);
        }
      } catch (InterruptedIOException e) {
        throw e;
      } catch (IOException e) {
        checks.add(
            check,
            Status.FAILED,
            Failure.of(e).message(),
            "correct that, or set 'exclude-disks' or 'skip' for the VM");
      }
    }
  }

  private void checkBackup(String check, StoreConnection store, Vm vm, boolean isRunning)
      throws IOException {
    VmSettings own = settings.of(vm);
    BackupForecast forecast = host.forecast(vm, own.excludedDisks());
    if (!forecast.encrypted().isEmpty()) {
      // The job creates only plain stores.
      DecryptedCopies.requireAccepted(
          "the disk " + forecast.encrypted().getFirst(),
          !isStoreNew && store.call(library -> library.backups().acceptsEncryptedSources()));
    }
    List<String> unread = new ArrayList<>(own.excludedDisks());
    for (Gap gap :
        new JobGaps(settings, host.acceptedGaps()).of(vm, forecast.gaps(), forecast.hasDisks())) {
      checks.add(check, gap);
      unread.add(gap.name());
    }
    // A running VM has its disks open, and a pre-command may provide those of a stopped one.
    if (!isRunning && own.preCommand().isEmpty()) {
      host.requireDisks(vm, unread);
    }
  }

  private boolean isBackedUpHere(StoreConnection store, Vm vm) throws IOException {
    return store.call(it -> OtherHost.of(it, ImageName.of(it, vm), vm, host.name()) == null);
  }

  private void checkScratch(List<Vm> vms) throws IOException {
    List<String> directories =
        vms.stream()
            .map(settings::of)
            .filter(own -> !own.skip())
            .flatMap(own -> Stream.ofNullable(own.scratch()))
            .distinct()
            .toList();
    for (String directory : directories) {
      checks.run(
          "scratch",
          directory + " is writable",
          _ ->
              "create or mount the directory and let QEMU's user enter it, or change the setting"
                  + " 'scratch'",
          step -> {
            if (!Files.isDirectory(Path.of(directory))) {
              throw new LibraryException(directory + ": no such directory");
            }
            checkSpace(step, Path.of(directory));
            for (Vm vm : vms) {
              if (!settings.of(vm).skip() && directory.equals(settings.of(vm).scratch())) {
                host.requireScratchAccess(vm, Path.of(directory));
              }
            }
          });
    }
  }

  private static void checkSpace(Step step, Path path) throws IOException {
    Path parent = path.getParent();
    if (parent != null && Files.notExists(path)) {
      checkSpace(step, parent);
    } else if (!Files.isRegularFile(path)) {
      SpaceLeft space = SpaceLeft.in(path);
      if (!Files.isWritable(path)) {
        throw new LibraryException("cannot write to " + path);
      } else if (space == SpaceLeft.NONE) {
        throw new LibraryException("the file system of " + path + " is full");
      } else if (space == SpaceLeft.LOW) {
        step.note(SpaceLeft.WARNING);
      }
    }
  }

  private void listVms(Step step, List<Vm> vms) throws IOException {
    vms.addAll(host.vms());
    if (vms.stream().allMatch(vm -> settings.of(vm).skip())) {
      step.note("there is no VM to back up");
    }
  }

  private void reportSettings() {
    for (String problem : settings.problems()) {
      SettingsProblem found = SettingsProblem.of(problem);
      checks.add("settings", Status.FAILED, found.cause(), found.remedy());
    }
    settings.warnings().forEach(text -> checks.add("settings", Status.WARNING, text, null));
    if (settings.problems().isEmpty()) {
      checks.add("settings", Status.OK, "all are valid", null);
    }
    String inherited = settings.environmentWarning();
    if (inherited != null) {
      checks.add("environment", Status.WARNING, inherited, null);
    }
  }

  private void reportHooks(List<Vm> vms) {
    if (Stream.of(Key.BEFORE_JOB, Key.PRE_COMMAND, Key.POST_COMMAND, Key.AFTER_JOB)
        .anyMatch(
            key -> settings.isOn(key) || vms.stream().anyMatch(vm -> settings.isOn(key, vm)))) {
      checks.add(
          "hooks",
          Status.SKIPPED,
          "a test runs no hooks",
          checks.hasFailed() && settings.general().beforeJob() != null
              ? "if a failed check needs before-job, run that command yourself, and test again"
              : null);
    }
  }

  private void checkTimer() {
    if (!settings.job().equals(NightlyRun.DEFAULT_JOB)) {
      return;
    }
    if (host.nextRun() == null || !SystemdTimer.isEnabled()) {
      checks.add(
          "timer",
          Status.WARNING,
          "intarsia-backup.timer is not active, or will not be after a reboot",
          "run 'systemctl enable --now intarsia-backup.timer'");
    }
    if (SystemdTimer.isServiceMasked()) {
      checks.add(
          "timer",
          Status.WARNING,
          "intarsia-backup.service is masked",
          "run 'systemctl unmask intarsia-backup.service'");
    }
  }
}
