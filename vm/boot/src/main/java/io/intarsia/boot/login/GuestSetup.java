package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Shares;
import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes a booting guest ready for the user: logs in, waits for cloud-init, grows the root file
 * system and mounts the shared directories. Starts over if the guest reboots in between.
 *
 * @param cloudInit whether the guest has cloud-init
 */
record GuestSetup(
    Session session,
    RunRequest request,
    boolean cloudInit,
    Shares shares,
    Consumer<String> hints,
    Consumer<String> notes) {

  private static final class ConnectionLostException extends Exception {
    private static final long serialVersionUID = 1;
  }

  /**
   * Returns null once the guest is ready, or else the reason why no login works.
   *
   * @throws LibraryException if the login works, but a later step has failed
   */
  @Nullable String awaitReady() throws IOException {
    Deadline deadline = Deadline.after(request.timeout());
    while (true) {
      String obstacle = session.awaitLogin(deadline);
      if (obstacle != null) {
        return obstacle;
      }
      try {
        if (cloudInit) {
          awaitCloudInit(deadline);
        }
        if (request.diskBytes() != null) {
          grow();
        }
        for (int i = 0; i < request.shares().size(); i++) {
          mount(request.shares().get(i), i);
        }
        return null;
      } catch (ConnectionLostException e) {
        DebugLog.event("lost the connection to the guest: {}", e);
        // The guest reboots, or has restarted sshd or its network.
        session.awaitEndOfBoot(deadline);
        if (deadline.hasPassed()) {
          throw new LibraryException("the guest did not become ready " + deadline, e);
        }
      }
    }
  }

  private void awaitCloudInit(Deadline deadline) throws IOException, ConnectionLostException {
    hints.accept("waiting for cloud-init to finish");
    int status = session.run(GuestScripts.AWAIT_CLOUD_INIT, deadline);
    if (status == Ssh.CONNECTION_LOST) {
      if (!deadline.hasPassed()) {
        throw new ConnectionLostException();
      }
      String late = "cloud-init did not finish " + deadline;
      if (request.detach() || request.command() != null || !TerminalModes.isInputATerminal()) {
        throw new LibraryException(late);
      }
      notes.accept(late); // a shell lets the user find out why
    } else if (status != 0) {
      notes.accept("cloud-init has failed; see /var/log/cloud-init-output.log in the guest");
    }
    byte[] userData = request.userData();
    if (userData != null
        && UserData.isCloudConfig(userData)
        && run(GuestScripts.VALIDATE_USER_DATA) == 1) {
      notes.accept(
          "the user data is not a valid cloud-config, so cloud-init may have ignored all or part of"
              + " it; for details, run 'cloud-init schema --system' in the guest");
    }
  }

  private void grow() throws IOException, ConnectionLostException {
    if (run("(" + GuestScripts.GROW_ROOT + ") || exit\n" + GuestAccess.REPLACE_LINK) != 0) {
      notes.accept("the root file system was not grown: " + session.ssh().lastError());
    }
  }

  private void mount(Share share, int index) throws IOException, ConnectionLostException {
    int status = run(GuestScripts.mount(share, index));
    if (status != 0) {
      throw new LibraryException(
          "cannot mount %s on %s: %s"
              .formatted(
                  share.host(),
                  share.guest(),
                  status == GuestScripts.UNSUPPORTED
                      ? "the guest's kernel must support " + shares.requirement()
                      : session.ssh().lastError()));
    }
  }

  private int run(String script) throws IOException, ConnectionLostException {
    int status = session.run(script, Deadline.after(request.timeout()));
    if (status == Ssh.CONNECTION_LOST) {
      throw new ConnectionLostException();
    }
    return status;
  }
}
