package io.intarsia.boot.probe;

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
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Boots throw-away clones of versions, cut off from the network, and reports whether they come up.
 * Several tests may run at once, each on a platform thread.
 *
 * @param library a local store or a cluster, not a server
 * @param notes receives warnings
 */
public record BootTest(
    LibraryServices library, VmOptions options, Duration timeout, Consumer<String> notes) {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  /** How long a guest must stay up after its first sign of success. */
  private static final Duration MIN_UPTIME = Duration.ofSeconds(5);

  /**
   * Tests a version. An interrupt stops the VM and discards the clones.
   *
   * @throws IOException if this host could not run the test, for example without QEMU; that says
   *     nothing about the version
   */
  public BootResult run(ImageReference image) throws IOException {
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
    // A backup is already set up, and must not be initialized as a new instance.
    boolean seed =
        machine.backup() == null && new GuestFiles(library, machine.image()).hasCloudInit();
    try (ScratchDirectory scratch = ScratchDirectory.create();
        Clones clones = Clones.serve(library, machine, "test-boot", scratch)) {
      if (seed) {
        scratch.writeSeed(null, "#cloud-config\nssh_genkeytypes: [ecdsa, ed25519]\n", Map.of());
      }
      return boot(new Launch(machine, options, false, List.of(), seed, false), scratch, clones);
    }
  }

  private static BootResult notStarted(ImageReference image, Outcome outcome, String reason) {
    return new BootResult(image, outcome, reason, Duration.ZERO, "", null);
  }

  private BootResult boot(Launch launch, ScratchDirectory scratch, Clones clones)
      throws IOException {
    try (Qemu qemu = Qemu.start(launch, scratch, notes);
        AgentMonitor agent = new AgentMonitor(qemu.connectAgent())) {
      long start = System.nanoTime();
      Verdict verdict = await(qemu, agent, clones, start);
      Duration duration = since(start);
      byte[] screenshot = launch.machine().hasScreen() ? Screenshot.take(qemu, scratch) : null;
      return new BootResult(
          launch.machine().image(),
          verdict.outcome(),
          verdict.reason(),
          duration,
          qemu.console().log().text(),
          screenshot);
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
