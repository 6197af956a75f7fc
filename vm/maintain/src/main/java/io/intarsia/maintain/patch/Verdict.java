package io.intarsia.maintain.patch;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.status.OmissionText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result for an image, with the {@link PatchOutcome#to version} and reason that go with it. */
record Verdict(
    Result result,
    @Nullable VersionSummary version,
    @Nullable String reason,
    List<Omission> omissions) {
  Verdict(Result result, @Nullable VersionSummary version, @Nullable String reason) {
    this(result, version, reason, List.of());
  }

  static Verdict without(Result result, @Nullable String reason) {
    return new Verdict(result, null, reason);
  }

  /** For a version that was rejected, in this run or an earlier one. */
  static Verdict rejected(VersionSummary version) {
    return new Verdict(
        Result.REJECTED,
        version,
        version.reference() + " was rejected, because " + version.status().reason());
  }

  /** For a version that only the user may release. */
  static Verdict candidate(VersionSummary version) {
    return new Verdict(
        Result.CANDIDATE,
        version,
        "to release the candidate, run 'intarsia default %s'; until you release or remove it, only --keep-default updates the image"
            .formatted(version.reference()));
  }

  Verdict explained(String text) {
    return new Verdict(result, version, text, omissions);
  }

  /** Adds what was left out, unless the whole update was. Only open gaps change the result. */
  Verdict omitting(List<Omission> left, String image, AcceptedGaps accepted) {
    if (result.isFailure()) {
      return this;
    }
    List<Omission> open = left.stream().filter(each -> isOpen(each, image, accepted)).toList();
    if (open.isEmpty()) {
      return new Verdict(result, version, reason, left);
    }
    boolean isWithdrawn = open.stream().anyMatch(each -> each.cause() == Omission.Cause.WITHDRAWN);
    Result idle = isWithdrawn ? Result.WITHDRAWN : Result.INCOMPLETE;
    return new Verdict(
        result == Result.CURRENT ? idle : result,
        version,
        (reason == null ? "" : reason + "; ") + OmissionText.of(open),
        left);
  }

  static boolean isOpen(Omission omission, String image, AcceptedGaps accepted) {
    return Gap.anyOpen(accepted.mark(Omission.gaps(image, List.of(omission))));
  }
}
