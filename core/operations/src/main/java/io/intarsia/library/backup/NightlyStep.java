package io.intarsia.library.backup;

import io.intarsia.bytes.security.Passwords;
import org.jspecify.annotations.Nullable;

/**
 * One step of a {@link NightlyRun}.
 *
 * @param name such as {@code verify}, {@code backup db} or {@code gc}
 * @param vm the UUID of the VM that the step backs up; null for other steps
 * @param retention that VM's policy in words, such as {@code 7 daily, 4 weekly} or {@code all}
 * @param millis how long the step took
 * @param message why it failed, was skipped or is {@linkplain #isIncomplete incomplete}, or its
 *     progress while it runs; may be empty
 * @param log what it printed; untrusted text whose only control character is the line feed
 */
public record NightlyStep(
    String name,
    @Nullable String vm,
    @Nullable String retention,
    Outcome outcome,
    long millis,
    String message,
    String log) {

  /** The most characters that are kept of a log. */
  public static final int MAX_LOG_LENGTH = 16 << 10;

  private static final int MAX_NAME_LENGTH = 255;
  private static final int MAX_MESSAGE_LENGTH = 500;
  private static final String CUT = "\n[...]\n";

  public enum Outcome {
    PENDING(0),
    RUNNING(1),
    OK(2),
    SKIPPED(3),
    FAILED(4);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    /** The number that represents this value in stored formats. */
    int code() {
      return code;
    }
  }

  /** Limits the texts, and hides passwords in URLs. */
  public NightlyStep {
    name = BackupAttempt.line(name, MAX_NAME_LENGTH);
    vm = vm == null ? null : BackupAttempt.line(vm, MAX_NAME_LENGTH);
    retention = retention == null ? null : BackupAttempt.line(retention, MAX_NAME_LENGTH);
    millis = Math.max(0, millis);
    message = BackupAttempt.line(Passwords.hidden(message), MAX_MESSAGE_LENGTH);
    log = shortened(Passwords.hidden(log), MAX_LOG_LENGTH).replaceAll("[\\p{Cc}&&[^\\n]]", " ");
  }

  /** Cuts out the middle of a log that is too long. */
  public static String shortened(String log, int maxLength) {
    if (log.length() <= maxLength) {
      return log;
    }
    int kept = maxLength - CUT.length();
    if (kept <= 0) {
      return "";
    }
    int head = kept / 4;
    int tail = log.length() - (kept - head);
    head -= head > 0 && Character.isLowSurrogate(log.charAt(head)) ? 1 : 0;
    tail += Character.isLowSurrogate(log.charAt(tail)) ? 1 : 0;
    return log.substring(0, head) + CUT + log.substring(tail);
  }

  NightlyStep withLogOfAtMost(int length) {
    return log.length() <= length
        ? this
        : new NightlyStep(name, vm, retention, outcome, millis, message, shortened(log, length));
  }

  /** Whether it did all that it could, but has gaps. Its message describes them. */
  public boolean isIncomplete() {
    return outcome == Outcome.OK && !message.isEmpty();
  }

  public boolean isProblem() {
    return outcome == Outcome.FAILED || isIncomplete();
  }

  /** The outcome in output. */
  public String outcomeText() {
    return isIncomplete() ? "incomplete" : BackupCheck.text(outcome);
  }

  boolean hasEnded() {
    return outcome != Outcome.PENDING && outcome != Outcome.RUNNING;
  }

  /** This step after its job has ended. It has failed unless it had finished. */
  public NightlyStep abandoned() {
    if (hasEnded()) {
      return this;
    }
    String why = "the job ended " + (outcome == Outcome.PENDING ? "before" : "during");
    return new NightlyStep(name, vm, retention, Outcome.FAILED, millis, why + " this step", log);
  }
}
