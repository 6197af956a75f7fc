package io.intarsia.boot.probe;

import io.intarsia.boot.login.Deadline;
import io.intarsia.boot.login.UnattendedLogin;
import io.intarsia.boot.qemu.Qemu;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Examines a guest that has come up, through its guest agent or else SSH. */
final class BootedGuest {
  // How long each may take after the login prompt. None of them affects the verdict.
  private static final Duration GUEST_AGENT_TIME = Duration.ofSeconds(30);
  private static final Duration LOGIN_TIME = Duration.ofMinutes(2);
  private static final Duration STARTUP_TIME = Duration.ofMinutes(5);

  private final Qemu qemu;
  private final GuestAgentMonitor agent;
  private final UnattendedLogin login;
  private final GuestClock clock;
  private String testOutput = "";

  BootedGuest(Qemu qemu, GuestAgentMonitor agent, UnattendedLogin login, GuestClock clock) {
    this.qemu = qemu;
    this.agent = agent;
    this.login = login;
    this.clock = clock;
  }

  /** Returns null if systemd cannot be asked. */
  @Nullable FailedServices failedServices(boolean hasGuestAgent, Deadline deadline)
      throws IOException {
    try {
      if (hasGuestAgent) {
        awaitGuestAgent(clock.after(atMost(GUEST_AGENT_TIME, deadline)));
      }
      FailedServices failed = agent.runsCommands() ? query(guestAgentShell(), deadline) : null;
      // The second attempt is for a first boot that ends in a reboot, or restarts the network.
      for (int attempt = 0; failed == null && attempt < 2; attempt++) {
        if (login.await(qemu, clock.after(atMost(LOGIN_TIME, deadline))) != null) {
          break;
        }
        failed = query(sshShell(), deadline);
      }
      return failed;
    } catch (LibraryException e) {
      DebugLog.event("cannot list the failed services: {}", e);
      return null;
    }
  }

  private void awaitGuestAgent(Deadline deadline) throws IOException {
    while (agent.state() == GuestAgentMonitor.State.SILENT && !deadline.hasPassed()) {
      qemu.pollState();
    }
  }

  private GuestShell guestAgentShell() {
    return new GuestShell((script, timeout) -> agent.output(script, clock.after(timeout)));
  }

  private GuestShell sshShell() {
    return new GuestShell((script, timeout) -> login.output(script, clock.after(timeout)));
  }

  private static @Nullable FailedServices query(GuestShell shell, Deadline deadline)
      throws IOException {
    return ServiceQuery.run(shell, atMost(STARTUP_TIME, deadline));
  }

  private static Duration atMost(Duration limit, Deadline deadline) {
    return Collections.min(List.of(limit, deadline.remaining()));
  }

  /**
   * Runs the user's test. SSH is preferred, because SELinux confines the guest agent's commands.
   */
  Verdict test(String command, Duration timeout) throws IOException {
    Duration patience =
        agent.runsCommands() ? Collections.min(List.of(LOGIN_TIME, timeout)) : timeout;
    String obstacle = login.await(qemu, clock.after(patience));
    if (obstacle != null && !agent.runsCommands()) {
      return new Verdict(Outcome.UNKNOWN, "cannot log in to run the test command: " + obstacle);
    }
    GuestShell shell = obstacle == null ? sshShell() : guestAgentShell();
    Deadline deadline = clock.after(timeout);
    GuestShell.Result result = shell.run(command, timeout);
    if (result == null) {
      return new Verdict(
          Outcome.FAILED,
          deadline.hasPassed()
              ? "the test command did not finish within " + timeout.toSeconds() + " s"
              : "the guest stopped responding during the test command");
    }
    testOutput = result.output();
    return result.status() == 0
        ? new Verdict(Outcome.PASSED, "the test command succeeded")
        : new Verdict(Outcome.FAILED, "the test command exited with status " + result.status());
  }

  /** The end of the output of {@link #test}. */
  String testOutput() {
    return testOutput;
  }
}
