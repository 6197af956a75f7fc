package io.intarsia.library.status;

import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.StatusRights;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes the status of versions. Every reference has a version number. */
public interface ReleaseService {
  /** The most reports that {@link #record} takes at once. */
  int MAX_REPORTS = 1000;

  /** The most that {@link #attempts} returns. */
  int MAX_ATTEMPTS = 10_000;

  /** A change of a version's status. */
  record Report(ImageReference version, VersionStatus change) {}

  /**
   * A release, with what must not have changed since the work began.
   *
   * @param state the version's state
   * @param from the number of the image's default version
   * @param base the default version of the image's base; null if it does not matter
   * @param unpins whether to end a user's pin too
   */
  record Release(
      ImageReference version,
      ReleaseState state,
      int from,
      @Nullable ImageReference base,
      boolean unpins) {
    /** Explains that somebody else has released or withdrawn a version. */
    public String defaultChanged(long now) {
      return "the default changed from %1$s@%2$d to %1$s@%3$d in the meantime"
          .formatted(version.name(), from, now);
    }
  }

  /**
   * The images to which the user may add versions, except the {@link #preserved} ones. An image
   * that was not created for backups stays listed, so that adding one cannot hide it from {@code
   * patch}.
   */
  @Remote(name = "release-images", needs = Permission.WRITE)
  List<String> changeable() throws IOException;

  /**
   * The readable images that {@code patch} and the commands for many images leave alone, each with
   * the reason: backups, and OpenStack snapshots whose owner has not asked for updates.
   */
  @Remote(name = "release-preserved", needs = Permission.NONE)
  Map<String, String> preserved() throws IOException;

  /** The options of {@code patch} that are saved with an image, or that it inherits. */
  @Remote(name = "release-options", needs = Permission.READ)
  ImageOptions options(String image) throws IOException;

  /** Changes an image's own options. The user must be allowed to release its versions. */
  @Remote(name = "release-save-options", needs = Permission.WRITE)
  void saveOptions(String image, ImageOptions.Change change) throws IOException;

  /** Throws unless the user may add a version to an image now, and release it. */
  @Remote(name = "release-begin", needs = Permission.WRITE)
  void requireRelease(String image) throws IOException;

  /**
   * Pins the default version, unless it is pinned already. Unlike a user's pin, this one ends with
   * the next version that is not held back. Returns false if a user has pinned the image.
   */
  @Remote(name = "release-hold", needs = Permission.WRITE)
  boolean holdDefault(String image) throws IOException;

  /**
   * Records results. They are ignored for VM backups, for removed versions, and where the user
   * lacks the {@link StatusRights rights}. The only decision that is accepted is the rejection of a
   * version that was never released.
   */
  @Remote(name = "release-record", needs = Permission.NONE)
  void record(List<Report> reports) throws IOException;

  default void record(ImageReference version, VersionStatus change) throws IOException {
    record(List.of(new Report(version, change)));
  }

  /** Adds an attempt to an image, or replaces the one with the same ID. */
  @Remote(name = "release-record-attempt", needs = Permission.WRITE)
  void recordAttempt(String image, PatchAttempt attempt) throws IOException;

  /**
   * Up to {@code limit} attempts to patch an image, the latest first. Like its candidates, they
   * exist only for its writers.
   */
  @Remote(name = "release-attempts", needs = Permission.READ)
  List<PatchAttempt> attempts(String image, int limit) throws IOException;

  /** One of the {@link #attempts}; throws if there is none with that ID. */
  default PatchAttempt attempt(String image, String id) throws IOException {
    return attempts(image, MAX_ATTEMPTS).stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new NotFoundException(
                "'%1$s' has no attempt '%2$s' that you may see; list them with 'intarsia show %1$s --attempts'"
                    .formatted(image, id)));
  }

  /**
   * Stores or replaces the evidence of a recorded attempt.
   *
   * @param encoded by {@link EvidenceCodec}
   */
  @Remote(name = "release-record-evidence", needs = Permission.WRITE)
  void recordEvidence(String image, String attempt, byte[] encoded) throws IOException;

  /** The IDs of the {@link #attempts} that have evidence, the latest first. */
  @Remote(name = "release-attempts-with-evidence", needs = Permission.READ)
  List<String> attemptsWithEvidence(String image) throws IOException;

  /** The evidence of one of the {@link #attempts}; null if it has none. */
  @Remote(name = "release-evidence", needs = Permission.READ)
  @Nullable PatchEvidence evidence(String image, String attempt) throws IOException;

  /**
   * Adds releases and candidates to the summary that their owners get when a run has finished.
   *
   * @param run a random number that identifies it
   */
  @Remote(name = "release-record-run", needs = Permission.NONE)
  void recordRun(long run, List<ImageReference> versions, boolean isFinished) throws IOException;

  /**
   * Records that a timer has completed a run for these images.
   *
   * @param next when it will start again; null if that is unknown
   */
  @Remote(name = "release-record-timer", needs = Permission.NONE)
  void recordTimer(String host, @Nullable Instant next, List<String> images) throws IOException;

  /** Makes a version the default. Returns null, or else what has changed in the meantime. */
  @Remote(name = "release-finish", needs = Permission.WRITE)
  @Nullable String release(Release release) throws IOException;

  /**
   * Removes a version that {@code patch} made and that was never released, unless it is protected
   * or published, or another image needs it. Without permission to remove versions, it must be the
   * user's own.
   */
  @Remote(name = "release-discard", needs = Permission.WRITE)
  void discard(ImageReference version) throws IOException;
}
