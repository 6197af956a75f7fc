package io.intarsia.boot.probe;

import io.intarsia.boot.login.Deadline;
import io.intarsia.boot.login.RunRequest;
import io.intarsia.boot.login.UnattendedLogin;
import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.machine.Firmwares;
import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.boot.machine.Machines;
import io.intarsia.boot.machine.UnsupportedGuestException;
import io.intarsia.boot.qemu.BootFailure;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.ConsoleLog;
import io.intarsia.boot.qemu.HostDelays;
import io.intarsia.boot.qemu.Launch;
import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.boot.qemu.VmOptions;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Boots throw-away clones of versions, cut off from the network, and reports whether they come up.
 * Several tests may run at once, each on a platform thread.
 *
 * @param library one that can create live images on this host
 * @param timeout for the boot, and again for a test command, on the {@link GuestClock}
 * @param notes receives warnings
 */
public record BootTest(
    LibraryServices library, VmOptions options, Duration timeout, Consumer<String> notes) {
  public static final Duration DEFAULT_TIMEOUT = RunRequest.DEFAULT_TIMEOUT;

  /** How long a guest must stay up after its first sign of success. */
  private static final Duration MIN_UPTIME = Duration.ofSeconds(5);

  /**
   * Tests a version. An interrupt stops the VM and discards the clones.
   *
   * @throws IOException if this host could not run the test, for example without QEMU; that says
   *     nothing about the version
   */
  public BootResult run(ImageReference image) throws IOException {
    return run(image, null);
  }

  /**
   * The same, with a test command for {@code /bin/sh}, which runs as root once the boot has
   * finished. The version passes only if it exits with 0 in time. The outcome is unknown if the
   * guest offers no way to run it.
   */
  public BootResult run(ImageReference image, @Nullable String command) throws IOException {
    return run(image, command, options.firmware());
  }

  /**
   * Tests a version that is to replace another. If its disk is for both BIOS and UEFI, and its boot
   * files have changed, it must also still boot with the firmware that it does not normally get.
   */
  public BootResult runAfterChange(
      ImageReference previous, ImageReference image, @Nullable String command) throws IOException {
    BootResult usual = run(image, command);
    if (usual.outcome() != Outcome.PASSED) {
      return usual;
    }
    Firmware other =
        Firmwares.alsoAffected(library, Machines.of(library, image, options.firmware()), previous);
    if (other == null) {
      return usual;
    }
    BootResult second = run(image, null, other);
    if (second.outcome() == Outcome.PASSED) {
      return usual;
    } else if (second.hostFault() == null) {
      BootResult before = run(previous, null, other);
      if (before.outcome() != Outcome.PASSED && before.hostFault() == null) {
        notes.accept("neither %s nor %s boots with %s".formatted(previous, image, other));
        return usual;
      } else if (before.outcome() != Outcome.PASSED) {
        return notStarted(usual.image(), Verdict.ofHost(String.valueOf(before.hostFault())));
      }
    }
    return second.withReason("with " + other + ", " + second.reason());
  }

  private BootResult run(
      ImageReference image, @Nullable String command, @Nullable Firmware firmware)
      throws IOException {
    Machine machine;
    try {
      machine = Machines.of(library, image, firmware);
    } catch (UnsupportedGuestException e) {
      VersionSummary version = library.show(image).summary();
      ImageReference resolved = new ImageReference(version.image(), version.version());
      return notStarted(resolved, Verdict.ofHost(String.valueOf(e.getMessage())));
    }
    if (Machines.lacksBootCode(library, machine)) {
      return notStarted(
          machine.image(), new Verdict(Outcome.FAILED, "no bootable device: no boot loader"));
    }
    try {
      Qemu.requireInstalled(machine);
    } catch (LibraryException e) {
      if (machine.architecture() == Architecture.ofHost()) {
        throw e;
      }
      // A host need not be able to emulate every guest that it stores.
      return notStarted(machine.image(), Verdict.ofHost(String.valueOf(e.getMessage())));
    }
    try (ScratchDirectory scratch = ScratchDirectory.create();
        Clones clones = Clones.serve(library, machine, "test-boot", scratch)) {
      return boot(machine, command, scratch, clones);
    }
  }

  private static BootResult notStarted(ImageReference image, Verdict verdict) {
    return new BootResult(
        image,
        verdict.outcome(),
        verdict.reason(),
        verdict.hostFault(),
        Duration.ZERO,
        "",
        null,
        FailedServices.UNKNOWN,
        "");
  }

  private BootResult boot(
      Machine machine, @Nullable String command, ScratchDirectory scratch, Clones clones)
      throws IOException {
    GuestFiles files = new GuestFiles(library, machine.image());
    UnattendedLogin login = new UnattendedLogin(files, machine, options, command != null, scratch);
    Launch launch = login.prepare(clones, notes);
    try (Qemu qemu = Qemu.start(launch, scratch, notes);
        GuestAgentMonitor agent = new GuestAgentMonitor(qemu.connectGuestAgent())) {
      GuestClock clock = new GuestClock(System::nanoTime, new HostDelays(qemu)::totalNanos);
      Deadline deadline = clock.after(timeout);
      Verdict verdict = await(qemu, agent, clones, deadline);
      byte[] screenshot = machine.hasScreen() ? Screenshot.take(qemu, scratch) : null;
      BootedGuest guest = new BootedGuest(qemu, agent, login, clock);
      FailedServices failed = null;
      if (verdict.outcome() == Outcome.PASSED) {
        failed = guest.failedServices(files.hasGuestAgent(), deadline);
        verdict = command == null ? verdict : guest.test(command, timeout);
      }
      qemu.pollState(); // throws if QEMU has died, which is not the guest's fault
      verdict = verdict.on(clones.ioError(), clones.problem(), clock.isStarved());
      String log = qemu.console().log().text();
      return new BootResult(
          machine.image(),
          verdict.outcome(),
          verdict.reason(),
          verdict.hostFault(),
          clock.elapsed(),
          log,
          screenshot,
          failed == null ? ConsoleFailures.in(log) : failed,
          guest.testOutput());
    }
  }

  private Verdict await(Qemu qemu, GuestAgentMonitor monitor, Clones clones, Deadline deadline)
      throws IOException {
    ConsoleLog log = qemu.console().log();
    GuestAgentMonitor.State agent = monitor.state();
    long agentSince = System.nanoTime();
    int earlierResets = 0; // a first boot may include a reboot
    BootFailure failures = new BootFailure(qemu);
    while (true) {
      String runState = qemu.pollState();
      String success = log.success();
      boolean hadForgiven = failures.hasForgivenPanic();
      String failure = failures.poll();
      int resets = qemu.resets();
      if (failures.hasForgivenPanic() && !hadForgiven) {
        earlierResets = resets;
        continue;
      }
      if (monitor.state() != agent) {
        agent = monitor.state();
        agentSince = System.nanoTime();
      }
      String problem = clones.problem();
      Verdict verdict =
          Verdict.of(problem == null ? failure : problem, success, agent, since(agentSince));
      if (verdict != null) {
        return verdict.outcome() == Outcome.PASSED
            ? confirm(verdict, qemu, clones, earlierResets)
            : verdict;
      } else if (!runState.equals("running")) {
        return Verdict.stopped(runState);
      } else if (deadline.hasPassed()) {
        return Verdict.timedOut(agent, timeout);
      }
      earlierResets = resets;
    }
  }

  private static Verdict confirm(Verdict passed, Qemu qemu, Clones clones, int earlierResets)
      throws IOException {
    long start = System.nanoTime();
    while (since(start).compareTo(MIN_UPTIME) < 0) {
      String runState = qemu.pollState();
      String failure = clones.problem() == null ? qemu.console().log().failure() : clones.problem();
      if (failure != null) {
        return new Verdict(Outcome.FAILED, failure);
      } else if (qemu.resets() > earlierResets) {
        return new Verdict(Outcome.FAILED, "the guest rebooted immediately after booting");
      } else if (!runState.equals("running")) {
        return Verdict.stopped(runState);
      }
    }
    return passed;
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
