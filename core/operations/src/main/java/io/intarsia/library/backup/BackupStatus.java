package io.intarsia.library.backup;

import io.intarsia.catalog.Gap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one VM's backups. Names are those of the latest attempt.
 *
 * @param vm the VM's name in libvirt
 * @param host the host that runs it
 * @param image holds its backups; does not exist if the first backup failed
 * @param tried time of the latest attempt
 * @param failed whether the latest attempt had an error
 * @param lastGood the newest backup whose version is neither removed nor known to be damaged
 * @param lastError the most recent error, even if later attempts succeeded
 * @param warnings those of the latest attempt, of any host that has skipped the VM since, and about
 *     the last good backup
 * @param consistency that of the last good backup, such as {@code frozen}; null if unknown
 * @param listed when the list was read, by the clock that dates the backups; null if unknown
 * @param checks the latest check of each kind, except the one below
 * @param offsiteVerified the latest verification of the off-site copies, or null
 * @param missingListings those of the last good backup, each of which also has a warning
 * @param gaps what the last good backup lacks, and what has kept the VM from a backup since
 */
public record BackupStatus(
    String vm,
    String uuid,
    String host,
    String image,
    Instant tried,
    boolean failed,
    @Nullable GoodBackup lastGood,
    @Nullable BackupError lastError,
    List<String> warnings,
    @Nullable String consistency,
    @Nullable Instant listed,
    List<BackupCheck> checks,
    @Nullable BackupCheck offsiteVerified,
    List<MissingListing> missingListings,
    List<Gap> gaps) {

  /** A nightly backup may be half a day late. */
  public static final Duration USUAL_MAX_AGE = Duration.ofHours(36);

  /** The difference tolerated between the clocks of hosts that share a store. */
  public static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  /** A version that the VM can be restored from, under the current name of its image. */
  public record GoodBackup(String image, int version, Instant time) {}

  /** The error of an attempt. */
  public record BackupError(Instant time, String text) {}

  /** The summary that monitoring acts on. */
  public enum State {
    /** The latest attempt succeeded, and there is a recent good backup. */
    GOOD,
    /** The latest attempt failed. */
    FAILED,
    /** There is no backup, or all are removed or damaged. */
    MISSING,
    /** The last good backup is too old, or is dated in the future, so that its age is unknown. */
    OLD,
    /** A boot test failed, and none has passed since. */
    UNBOOTABLE,
    /** A backup failed verification, and there is no newer good one. */
    DAMAGED,

    /** The last good backup lacks a disk or a file that the user has not excluded. */
    INCOMPLETE
  }

  /**
   * The first state that applies.
   *
   * @param oldest a backup from before this time is too old
   */
  public State state(Instant oldest) {
    if (failed) {
      return State.FAILED;
    }
    if (lastGood == null) {
      return State.MISSING;
    }
    if (lastGood.time().isBefore(oldest) || isDatedInFuture()) {
      return State.OLD;
    }
    BackupCheck verified = check(BackupCheck.Kind.VERIFIED);
    if (verified != null && verified.isFailureSince(lastGood.version())) {
      return State.DAMAGED;
    }
    if (bootFailed()) {
      return State.UNBOOTABLE;
    }
    return gaps.isEmpty() ? State.GOOD : State.INCOMPLETE;
  }

  /** Whether a boot test failed, and none has passed since. */
  public boolean bootFailed() {
    BackupCheck boot = check(BackupCheck.Kind.BOOTED);
    return boot != null && boot.outcome() == BackupCheck.Outcome.FAILED;
  }

  public @Nullable BackupCheck check(BackupCheck.Kind kind) {
    return allChecks().stream().filter(each -> each.kind() == kind).findFirst().orElse(null);
  }

  /** The latest check of each kind. */
  public List<BackupCheck> allChecks() {
    return Stream.concat(checks.stream(), Stream.ofNullable(offsiteVerified)).toList();
  }

  /** The first state that applies. Age is measured by the store's clock, not the client's. */
  public State state(Duration maxAge) {
    return state(now().minus(maxAge));
  }

  /** Whether the last good backup is dated in the future. */
  public boolean isDatedInFuture() {
    return lastGood != null && lastGood.time().isAfter(now().plus(MAX_CLOCK_SKEW));
  }

  private Instant now() {
    return listed == null ? Instant.now() : listed;
  }
}
