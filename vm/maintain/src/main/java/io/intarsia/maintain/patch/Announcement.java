package io.intarsia.maintain.patch;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/**
 * Reports a run's releases and candidates for their owners' summaries. Each is reported at once, so
 * that a killed run is summarized too.
 */
final class Announcement {
  private final ReleaseService releases;
  private final long run = new SecureRandom().nextLong();
  private volatile boolean isEmpty = true;

  Announcement(ReleaseService releases) {
    this.releases = releases;
  }

  void add(Verdict verdict) throws IOException {
    VersionSummary version = verdict.version();
    if (version != null && version.status().patchStep() != null && !verdict.result().isFailure()) {
      releases.recordRun(run, List.of(version.reference()), /* isFinished= */ false);
      isEmpty = false;
    }
  }

  /** A failure only delays the summaries. */
  void finish() {
    try {
      if (!isEmpty) {
        releases.recordRun(run, List.of(), /* isFinished= */ true);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot record the end of a run", e);
    }
  }
}
