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

/** Examines a guest that has come up, through its agent or else SSH. */
final class BootedGuest {
  // How long each may take after the login prompt. None of them affects the verdict.
  private static final Duration AGENT_TIME = Duration.ofSeconds(30);
  private static final Duration LOGIN_TIME = Duration.ofMinutes(2);
  private static final Duration STARTUP_TIME = Duration.ofMinutes(5);

  private final Qemu qemu;
  private final AgentMonitor agent;
  private final UnattendedLogin login;
  private String testOutput = "";

  BootedGuest(Qemu qemu, AgentMonitor agent, UnattendedLogin login) {
    this.qemu = qemu;
    this.agent = agent;
    this.login = login;
  }

  /** Returns null if systemd cannot be asked. */
  @Nullable FailedServices failedServices(boolean hasAgent, Deadline deadline) throws IOException {
    try {
      if (hasAgent) {
        awaitAgent(Deadline.after(atMost(AGENT_TIME, deadline)));
      }
      FailedServices failed = agent.runsCommands() ? query(agent::output, deadline) : null;
      // The second attempt is for a first boot that ends in a reboot, or restarts the network.
      for (int attempt = 0; failed == null && attempt < 2; attempt++) {
        if (login.await(qemu, atMost(LOGIN_TIME, deadline)) != null) {
          break;
        }
        failed = query(login::output, deadline);
      }
      return failed;
    } catch (LibraryException e) {
      DebugLog.event("cannot list the failed services: {}", e);
      return null;
    }
  }

  private void awaitAgent(Deadline deadline) throws IOException {
    while (agent.state() == AgentMonitor.State.SILENT && !deadline.hasPassed()) {
      qemu.pollState();
    }
  }

  private static @Nullable FailedServices query(GuestShell.Transport transport, Deadline deadline)
      throws IOException {
    return ServiceQuery.run(new GuestShell(transport), atMost(STARTUP_TIME, deadline));
  }

  private static Duration atMost(Duration limit, Deadline deadline) {
    return Collections.min(List.of(limit, deadline.remaining()));
  }

  /** Runs the user's test. SSH is preferred, because SELinux confines the agent's commands. */
  Verdict test(String command, Duration timeout) throws IOException {
    Deadline deadline = Deadline.after(timeout);
    String obstacle =
        login.await(qemu, agent.runsCommands() ? atMost(LOGIN_TIME, deadline) : timeout);
    if (obstacle != null && !agent.runsCommands()) {
      return new Verdict(Outcome.UNKNOWN, "cannot log in to run the test command: " + obstacle);
    }
    GuestShell shell = new GuestShell(obstacle == null ? login::output : agent::output);
    deadline = Deadline.after(timeout);
    GuestShell.Result result = shell.run(command, timeout);
    if (result == null) {
      qemu.pollState(); // throws if QEMU has died, which is not the guest's fault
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
