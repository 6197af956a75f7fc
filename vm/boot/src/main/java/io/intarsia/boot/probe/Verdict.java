package io.intarsia.boot.probe;

import io.intarsia.boot.probe.GuestAgentMonitor.State;
import io.intarsia.boot.qemu.ConsoleLog;
import io.intarsia.library.backup.BackupCheck.Outcome;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The outcome implied by a guest's signals. Any sign of failure overrides all signs of success.
 *
 * @param hostFault as in {@link BootResult}
 */
record Verdict(Outcome outcome, String reason, @Nullable String hostFault) {
  /** systemd waits 90 seconds for a missing disk before it enters emergency mode. */
  static final Duration SETTLE_TIME = Duration.ofSeconds(100);

  private static final String OVERLOAD =
      "this host is overloaded: the guest waited for its processors or storage most of the time";

  Verdict(Outcome outcome, String reason) {
    this(outcome, reason, null);
  }

  /** For a test that this host could not carry out. */
  static Verdict ofHost(String fault) {
    return new Verdict(Outcome.UNKNOWN, fault, fault);
  }

  /**
   * Returns null while the boot is undecided.
   *
   * @param failure what the console or a disk shows
   * @param success what the console shows
   * @param agentStateAge how long the guest agent has been in its state
   */
  static @Nullable Verdict of(
      @Nullable String failure, @Nullable String success, State agent, Duration agentStateAge) {
    if (ConsoleLog.OLD_PROCESSOR.equals(failure)) {
      return ofHost(ConsoleLog.OLD_PROCESSOR);
    } else if (failure != null) {
      return new Verdict(Outcome.FAILED, failure);
    } else if (agent == State.EMERGENCY) {
      return new Verdict(Outcome.FAILED, "emergency mode");
    } else if (success != null) {
      return new Verdict(Outcome.PASSED, success);
    } else if (agent == State.RUNNING) {
      return new Verdict(Outcome.PASSED, "the guest agent reports a running system");
    } else if (agent == State.OPAQUE && agentStateAge.compareTo(SETTLE_TIME) >= 0) {
      return new Verdict(Outcome.PASSED, "the guest agent answers");
    }
    return null;
  }

  static Verdict timedOut(State agent, Duration timeout) {
    String what =
        agent == State.SILENT
            ? "no signal from the guest agent or the serial console"
            : "the guest agent answers, but there was no sign that the boot finished";
    return new Verdict(Outcome.UNKNOWN, what + " within " + timeout.toSeconds() + " s");
  }

  /** For a VM that QEMU no longer runs. */
  static Verdict stopped(String runState) {
    return runState.equals("shutdown")
        ? new Verdict(Outcome.FAILED, "the guest powered off")
        : ofHost("QEMU stopped the VM (" + runState + ")");
  }

  /**
   * Takes the host's state into account.
   *
   * @param ioError as from {@link io.intarsia.boot.qemu.Clones}, like {@code diskProblem}
   */
  Verdict on(@Nullable String ioError, @Nullable String diskProblem, boolean isOverloaded) {
    String fault = diskProblem != null ? diskProblem : isOverloaded ? OVERLOAD : null;
    if (fault == null) {
      return this;
    } else if (outcome == Outcome.PASSED) {
      return new Verdict(outcome, reason, fault);
    }
    // A damaged version does not boot anywhere, although no change to its files is to blame.
    return ioError == null ? ofHost(fault) : new Verdict(Outcome.FAILED, ioError, ioError);
  }
}
