package io.intarsia.command.lifecycle;

import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a VM is in its life cycle, as one host sees it.
 *
 * @param name its current name, or else its last
 * @param status null if no backup was attempted, or the VM was retired
 * @param maxAge the age at which its last good backup is overdue
 */
public record VmLife(
    String uuid, String name, OnHost host, @Nullable BackupStatus status, Duration maxAge) {
  /** What libvirt says about a VM. */
  public enum Presence {
    RUNNING,
    STOPPED,
    ABSENT,
    /** It is absent, but was transient. */
    ENDED,
    UNKNOWN
  }

  /**
   * What the host knows about a VM.
   *
   * @param isSkipped whether the job's settings leave it out
   * @param isForeign whether another host backed it up last
   * @param maxAge from the job's current settings or timer; null if the recorded runs decide
   */
  public record OnHost(
      Presence presence, boolean isSkipped, boolean isForeign, @Nullable Duration maxAge) {}

  public enum Stage {
    ACTIVE,
    SKIPPED,
    /** Another host backs it up. This host may still have its definition. */
    ELSEWHERE,
    /** This host has backed it up, and libvirt no longer has it. */
    DELETED,
    /** Only its backups remain, and no more are expected. */
    RETIRED,
    /** libvirt does not respond. */
    UNKNOWN
  }

  public static VmLife of(
      String uuid, String name, OnHost host, @Nullable BackupStatus status, DueTimes due) {
    Duration maxAge = host.maxAge();
    if (maxAge == null) {
      maxAge =
          status == null ? BackupStatus.USUAL_MAX_AGE : due.maxAge(status, DueTimes.now(status));
    }
    return new VmLife(uuid, name, host, status, maxAge);
  }

  public Stage stage() {
    if (isDefined() && host.isSkipped()) {
      return Stage.SKIPPED;
    }
    return switch (host.presence()) {
      case RUNNING -> Stage.ACTIVE;
      case STOPPED -> host.isForeign() ? Stage.ELSEWHERE : Stage.ACTIVE;
      case ABSENT ->
          host.isForeign() ? Stage.ELSEWHERE : status == null ? Stage.RETIRED : Stage.DELETED;
      case ENDED -> host.isForeign() ? Stage.ELSEWHERE : Stage.RETIRED;
      case UNKNOWN -> Stage.UNKNOWN;
    };
  }

  public boolean isDefined() {
    return host.presence() == Presence.RUNNING || host.presence() == Presence.STOPPED;
  }

  public BackupStatus.State state() {
    return status == null ? BackupStatus.State.MISSING : status.state(maxAge);
  }

  /** Whether its newest backup is damaged. If all of them are, the state is {@code MISSING}. */
  public boolean isDamaged() {
    if (status == null) {
      return false;
    }
    BackupCheck verified = status.check(BackupCheck.Kind.VERIFIED);
    BackupStatus.GoodBackup good = status.lastGood();
    return verified != null
        && verified.outcome() == BackupCheck.Outcome.FAILED
        && (good == null || verified.version() >= good.version());
  }

  /** Whether it has gone without a good backup for too long, whatever its attempts say. */
  public boolean isOverdue() {
    return status != null
        && (status.isDatedInFuture()
            || DueTimes.since(status).plus(maxAge).isBefore(DueTimes.now(status)));
  }

  /** A deleted VM needs a decision before it is overdue and fails the job. */
  public boolean needsAttention() {
    boolean isExpected = !host.isSkipped() && stage() != Stage.RETIRED;
    return isExpected && (stage() == Stage.DELETED || state() != BackupStatus.State.GOOD);
  }
}
