package io.intarsia.catalog;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What one run of {@code patch} did with an image. It belongs to the image, and replaces an earlier
 * entry with the same {@link #id}.
 *
 * @param from the number of the default version when it began
 * @param to the number of the version that it made or tested, or that stood in its way; or null
 * @param reason what keeps the image from being current; empty if nothing does
 * @param by set by the store
 */
public record PatchAttempt(
    PatchInputs inputs,
    int from,
    @Nullable Integer to,
    Result result,
    String reason,
    List<Omission> omissions,
    @Nullable RecordAuthor by) {
  public enum Result {
    /** It is still running, or was killed. */
    UNFINISHED,
    CURRENT,
    RELEASED,
    /** There was nothing to install, but something is left. */
    INCOMPLETE,
    /** A dry run found updates. */
    PENDING,
    /** The new version passed, and the user will release it. */
    CANDIDATE,
    /** The update is at fault. */
    REJECTED,
    /** There was nothing to install, apart from what was rolled back. */
    WITHDRAWN,
    /** The update is not at fault, so the next run tries again. */
    FAILED,
    /** It waits for an ancestor. */
    BLOCKED,
    /** It is locked or preserved, or has no release. */
    SKIPPED,
    UNSUPPORTED;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the image's descendants must wait. */
    public boolean isFailure() {
      return this == REJECTED || this == FAILED;
    }

    /** Whether the default version has every update that could be installed. */
    public boolean isUpdated() {
      return this == CURRENT || this == RELEASED || this == INCOMPLETE;
    }

    /** Whether only the user's options kept it from being updated. */
    public boolean isDeferred() {
      return this == PENDING || this == CANDIDATE;
    }
  }

  public PatchAttempt {
    reason = VersionStatus.cut(reason, VersionStatus.MAX_TEXT);
    omissions = Omission.bounded(omissions);
  }

  /** Also in the {@link VersionStatus.PatchStep step} of each version that it has made. */
  public String id() {
    return inputs.attempt();
  }

  public PatchAttempt signed(RecordAuthor author) {
    return new PatchAttempt(inputs, from, to, result, reason, omissions, author);
  }
}
