package io.intarsia.boot.probe;

import io.intarsia.boot.login.Deadline;
import io.intarsia.boot.login.RunRequest;
import io.intarsia.boot.login.UnattendedLogin;
import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.machine.GuestFiles;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machines;
import io.intarsia.boot.machine.UnsupportedGuestException;
import io.intarsia.boot.qemu.BootFailure;
import io.intarsia.boot.qemu.Clones;
import io.intarsia.boot.qemu.ConsoleLog;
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
 * @param timeout for the boot, and again for a test command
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
    Machine machine;
    try {
      machine = Machines.of(library, image, options.firmware());
    } catch (UnsupportedGuestException e) {
      VersionSummary version = library.show(image).summary();
      ImageReference resolved = new ImageReference(version.image(), version.version());
      return notStarted(resolved, Outcome.UNKNOWN, String.valueOf(e.getMessage()));
    }
    if (Machines.lacksBootCode(library, machine)) {
      return notStarted(machine.image(), Outcome.FAILED, "no bootable device: no boot loader");
    }
    try {
      Qemu.requireInstalled(machine);
    } catch (LibraryException e) {
      if (machine.architecture() == Architecture.ofHost()) {
        throw e;
      }
      // A host need not be able to emulate every guest that it stores.
      return notStarted(machine.image(), Outcome.UNKNOWN, String.valueOf(e.getMessage()));
    }
    try (ScratchDirectory scratch = ScratchDirectory.create();
        Clones clones = Clones.serve(library, machine, "test-boot", scratch)) {
      return boot(machine, command, scratch, clones);
    }
  }

  private static BootResult notStarted(ImageReference image, Outcome outcome, String reason) {
    return new BootResult(
        image, outcome, reason, Duration.ZERO, "", null, FailedServices.UNKNOWN, "");
  }

  private BootResult boot(
      Machine machine, @Nullable String command, ScratchDirectory scratch, Clones clones)
      throws IOException {
    GuestFiles files = new GuestFiles(library, machine.image());
    UnattendedLogin login = new UnattendedLogin(files, machine, options, command != null, scratch);
    Launch launch = login.prepare(clones, notes);
    try (Qemu qemu = Qemu.start(launch, scratch, notes);
        AgentMonitor agent = new AgentMonitor(qemu.connectAgent())) {
      long start = System.nanoTime();
      Verdict verdict = await(qemu, agent, clones, start);
      byte[] screenshot = machine.hasScreen() ? Screenshot.take(qemu, scratch) : null;
      BootedGuest guest = new BootedGuest(qemu, agent, login);
      FailedServices failed = null;
      if (verdict.outcome() == Outcome.PASSED) {
        failed = guest.failedServices(files.hasGuestAgent(), new Deadline(start, timeout));
        verdict = command == null ? verdict : guest.test(command, timeout);
      }
      String log = qemu.console().log().text();
      return new BootResult(
          machine.image(),
          verdict.outcome(),
          verdict.reason(),
          since(start),
          log,
          screenshot,
          failed == null ? ConsoleFailures.in(log) : failed,
          guest.testOutput());
    }
  }

  private Verdict await(Qemu qemu, AgentMonitor monitor, Clones clones, long start)
      throws IOException {
    ConsoleLog log = qemu.console().log();
    AgentMonitor.State agent = monitor.state();
    long agentSince = start;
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
      } else if (since(start).compareTo(timeout) >= 0) {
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
