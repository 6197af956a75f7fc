package io.intarsia.boot.login;

import io.intarsia.boot.qemu.BootFailure;
import io.intarsia.boot.qemu.ConsoleLog;
import io.intarsia.boot.qemu.Qemu;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a guest through its boots: logs in after each one, and finally shuts it down. */
final class Session {
  private static final int MAX_CONNECT_SECONDS = 30;

  /** How long a guest with a full disk gets for the login, once it has booted. */
  private static final Duration FULL_DISK_TIME = Duration.ofMinutes(1);

  /** How long the command that shuts the guest down gets before the power button is pressed. */
  private static final Duration POWER_OFF_TIME = Duration.ofSeconds(30);

  private static final int NEVER = -1;

  private final Qemu qemu;
  private final Ssh ssh;
  private final Consumer<String> hints;

  /** QEMU's count of resets when {@link #awaitLogin} last returned, which identifies a boot. */
  private int boot = NEVER;

  private boolean loggedIn;

  Session(Qemu qemu, Ssh ssh, Consumer<String> hints) {
    this.qemu = qemu;
    this.ssh = ssh;
    this.hints = hints;
  }

  Ssh ssh() {
    return ssh;
  }

  /** Waits a moment, then tells whether the VM still runs. */
  boolean pollRunning() throws IOException {
    return qemu.pollState().equals("running");
  }

  boolean hasRebooted() {
    return boot != NEVER && qemu.resets() != boot;
  }

  /** Makes the VM stop instead of rebooting. */
  void forbidReboots() throws IOException {
    qemu.execute("set-action", "\"reboot\":\"shutdown\"");
  }

  /** Returns null once a login has worked, or else the reason why none does. */
  @Nullable String awaitLogin(Deadline deadline) throws IOException {
    if (hasRebooted()) {
      hints.accept("the guest is rebooting");
      qemu.console().log().forgetSignals();
    }
    String obstacle = tryLogins(deadline);
    boot = qemu.resets();
    loggedIn = obstacle == null;
    return obstacle;
  }

  private @Nullable String tryLogins(Deadline deadline) throws IOException {
    ConsoleLog log = qemu.console().log();
    BootFailure failures = new BootFailure(qemu);
    Deadline whileFull = null;
    String rejection = null;
    int shellFailures = 0;
    // QEMU accepts connections long before the guest does, so early attempts must be short.
    int connectSeconds = 2;
    Process attempt = ssh.startQuietly(GuestAccess.LOGIN, connectSeconds);
    try {
      while (!deadline.hasPassed() && (whileFull == null || !whileFull.hasPassed())) {
        boolean running = pollRunning();
        if (!attempt.isAlive()) {
          if (attempt.exitValue() == 0) {
            return null;
          }
          shellFailures = attempt.exitValue() == Ssh.CONNECTION_LOST ? 0 : shellFailures + 1;
          if (shellFailures == Ssh.MAX_SHELL_FAILURES) {
            return Ssh.BROKEN_SHELL;
          }
          if (rejection == null && (rejection = ssh.rejection()) != null) {
            hints.accept(rejection + "; retrying, because the guest may still be starting");
          }
          connectSeconds = Math.min(connectSeconds + 1, MAX_CONNECT_SECONDS);
          attempt = ssh.startQuietly(GuestAccess.LOGIN, connectSeconds);
        }
        String failure = failures.poll();
        if (failure != null || !running) {
          return "the boot failed (" + Objects.requireNonNullElse(failure, "VM stopped") + ")";
        }
        if (whileFull == null && log.showsFullDisk() && log.success() != null) {
          whileFull = Deadline.after(FULL_DISK_TIME);
        }
      }
    } finally {
      attempt.destroyForcibly();
    }
    if (log.showsFullDisk()) {
      return "the guest's disk is full; enlarge it with --disk SIZE";
    } else if (rejection != null) {
      return rejection;
    }
    return log.success() == null
        ? "the guest did not boot " + deadline
        : "the guest booted, but did not answer on SSH "
            + deadline
            + "; check that it starts sshd and uses DHCP";
  }

  /** Runs a script without input or visible output. Its deadline counts as a lost connection. */
  int run(String script, Deadline deadline) throws IOException {
    return await(ssh.startQuietly(script, Ssh.CONNECT_SECONDS), deadline::hasPassed);
  }

  /**
   * Returns the exit status of ssh. QEMU keeps the connections of a guest that has stopped or
   * rebooted open, so ssh would not notice that by itself.
   */
  int await(Process process, BooleanSupplier giveUp) throws IOException {
    Duration second = Duration.ofSeconds(1);
    try {
      while (!process.waitFor(second)) {
        if ((!pollRunning() || hasRebooted() || giveUp.getAsBoolean())
            && !process.waitFor(second)) {
          process.destroy();
          process.waitFor(Duration.ofSeconds(10)); // it restores the terminal
          process.destroyForcibly();
          return Ssh.CONNECTION_LOST;
        }
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      process.destroy();
    }
  }

  /**
   * Tells whether a connection was lost because the guest powers off or reboots. If so, waits for
   * that: sshd ends long before the rest of the guest.
   */
  boolean awaitEndOfBoot(Deadline deadline) throws IOException {
    for (int attempt = 0; pollRunning() && !hasRebooted(); attempt++) {
      if (attempt == 1) {
        hints.accept(
            "the guest does not answer; waiting for it (press Ctrl-C to force the VM off)");
      }
      if (deadline.hasPassed() || run(GuestScripts.UNLESS_STOPPING, deadline) == 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the guest has powered off in time. */
  boolean shutDown(Duration timeout) throws IOException {
    forbidReboots();
    if (pollRunning() && hasRebooted()) {
      awaitLogin(Deadline.after(timeout)); // a booting guest ignores the power button
    }
    if (!loggedIn) {
      return awaitPowerOff(qemu, () -> true, timeout);
    }
    Process command = ssh.startQuietly(GuestAccess.POWER_OFF, MAX_CONNECT_SECONDS);
    Deadline patience = Deadline.after(POWER_OFF_TIME);
    try {
      // The reset that follows a kernel panic leaves the VM in the same state.
      return awaitPowerOff(qemu, () -> !command.isAlive() || patience.hasPassed(), timeout)
          && qemu.console().log().failure() == null;
    } finally {
      command.destroyForcibly();
    }
  }

  /** Presses the power button once {@code press} is true. Returns whether the guest obeyed. */
  static boolean awaitPowerOff(Qemu qemu, BooleanSupplier press, Duration timeout)
      throws IOException {
    Deadline deadline = Deadline.after(timeout);
    boolean pressed = false;
    while (!deadline.hasPassed()) {
      String state = qemu.pollState();
      if (!state.equals("running")) {
        return state.equals("shutdown");
      }
      if (!pressed && press.getAsBoolean()) {
        qemu.execute("system_powerdown", "");
        pressed = true;
      }
    }
    return false;
  }
}
