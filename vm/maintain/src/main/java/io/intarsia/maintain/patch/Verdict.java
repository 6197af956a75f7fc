package io.intarsia.maintain.patch;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.history.VersionSummary;
import org.jspecify.annotations.Nullable;

/** The result for an image, with the {@link PatchOutcome#to version} and reason that go with it. */
record Verdict(
    PatchOutcome.Result result, @Nullable VersionSummary version, @Nullable String reason) {
  static Verdict without(PatchOutcome.Result result, @Nullable String reason) {
    return new Verdict(result, null, reason);
  }

  /** For an update that was rejected or withdrawn, in this run or an earlier one. */
  static Verdict refused(VersionSummary version) {
    VersionStatus status = version.status();
    return status.state() == ReleaseState.REJECTED
        ? new Verdict(
            PatchOutcome.Result.REJECTED,
            version,
            version.reference() + " was rejected, because " + status.reason())
        : new Verdict(
            PatchOutcome.Result.WITHDRAWN,
            version,
            version.reference()
                + " was withdrawn, and there is no newer update; --retry installs it again");
  }
}
