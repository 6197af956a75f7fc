package io.intarsia.library.mirror;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest runs of {@code intarsia mirror} for one destination.
 *
 * @param destination in rclone's syntax, without credentials
 * @param updated when the mirror was last up to date with the store; null if it never was
 * @param lastUpdate the latest attempt, successful or not
 * @param lastCheck the latest verification of a sample; null if there was none
 * @param nextSample where the next sample begins, from 0 to 1
 * @param damaged the files that a verification found to differ, and no update has replaced yet
 */
public record MirrorStatus(
    String destination,
    @Nullable Instant updated,
    Run lastUpdate,
    @Nullable Run lastCheck,
    double nextSample,
    List<String> damaged) {

  /** How an update or a check ended. */
  public enum Result {
    OK,
    /** The mirror had damaged files, which were replaced. */
    REPAIRED,
    /** The store is damaged, so only its intact files were uploaded. */
    DAMAGED,
    /** The run ended with an error. */
    FAILED
  }

  /// @param result `ok`, `repaired`, `damaged` or `failed`; see [Backup
  ///   states](monitoring.md#backup-states)
  /// @param message the reason; empty if the result is `ok`
  public record Run(Instant time, Result result, String message) {}
}
