package io.intarsia.library.backup;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How the backups of one VM stand. Names are those of the latest try.
 *
 * @param vm its name in libvirt
 * @param host the machine that has it
 * @param image takes its backups; it does not exist if the first backup failed
 * @param tried time of the latest try
 * @param failed whether the latest try had an error
 * @param lastGood the newest backup whose version is neither removed nor known to be damaged
 * @param lastError the newest error, also if later tries had none
 */
public record BackupStatus(
    String vm,
    String uuid,
    String host,
    String image,
    Instant tried,
    boolean failed,
    @Nullable GoodBackup lastGood,
    @Nullable BackupError lastError) {

  /** A nightly backup may be half a day late. */
  public static final Duration USUAL_MAX_AGE = Duration.ofHours(36);

  /** A version that the VM can be restored from. Its image has the name of today. */
  public record GoodBackup(String image, int version, Instant time) {}

  /** What went wrong in a try. */
  public record BackupError(Instant time, String text) {}

  /** What an operator needs to know of a VM. */
  public enum State {
    /** The latest try worked, and there is a good backup that is young enough. */
    GOOD,
    /** The latest try failed. */
    FAILED,
    /** The backups are removed or damaged. */
    MISSING,
    /** The last good backup is too old. */
    OLD
  }

  /**
   * The first state that applies.
   *
   * @param oldest a backup from before that time is too old
   */
  public State state(Instant oldest) {
    if (failed) {
      return State.FAILED;
    }
    if (lastGood == null) {
      return State.MISSING;
    }
    return lastGood.time().isBefore(oldest) ? State.OLD : State.GOOD;
  }
}
