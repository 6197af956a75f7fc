package io.intarsia.boot.login;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a run does between the first login and the shutdown. */
record Connection(GuestSetup setup, ControlServer control) {
  /** Runs the command or shell on this process's standard streams, and returns its status. */
  int attach() throws IOException {
    Session session = setup.session();
    RunRequest request = setup.request();
    // A shell can be opened again after a reboot, but a command or script cannot be resumed.
    boolean interactive = request.command() == null && TerminalModes.isInputATerminal();
    if (!interactive) {
      session.forbidReboots();
    }
    GuestCommand command =
        Objects.requireNonNullElse(request.command(), GuestCommand.of(List.of()));
    while (true) {
      AttachedSsh attached = session.ssh().start(command, null);
      int status =
          attached.finish(session.await(attached.ssh(), control::isStopRequested), setup.notes());
      if (status != Ssh.CONNECTION_LOST) {
        return status;
      } else if (control.isStopRequested()) {
        setup.notes().accept("the session was ended by 'intarsia stop'");
        return status;
      }
      Deadline deadline = Deadline.after(request.timeout());
      if (!session.awaitEndOfBoot(deadline)) {
        if (deadline.hasPassed()) {
          setup.notes().accept("the session ended because the guest did not respond " + deadline);
        }
        return status;
      } else if (!interactive || !session.pollRunning()) {
        setup.notes().accept("the session ended because the guest powered off or rebooted");
        return status;
      }
      String problem = followReboot();
      if (problem != null) {
        setup.notes().accept("the session ended after a reboot: " + problem);
        return status;
      }
    }
  }

  /** Keeps a detached guest ready for logins, until it powers off or is to be stopped. */
  void supervise() throws IOException {
    while (setup.session().pollRunning() && !control.isStopRequested()) {
      if (setup.session().hasRebooted()) {
        followReboot();
      }
    }
  }

  /** Returns what kept the guest from becoming ready again; null if nothing did. */
  private @Nullable String followReboot() throws IOException {
    control.booting();
    String problem;
    try {
      problem = setup.awaitReady();
    } catch (LibraryException e) {
      problem = e.getMessage();
    }
    control.booted(setup.session().ssh().port(), Objects.requireNonNullElse(problem, ""));
    return problem;
  }
}
