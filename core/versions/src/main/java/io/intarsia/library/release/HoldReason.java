package io.intarsia.library.release;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.record.RecordField;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.error.InvalidObjectException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why a version was stored as a candidate.
 *
 * @param release the number of the default version at that time; 0 if there was none
 */
public record HoldReason(Cause cause, int release) {
  public static final RecordField<HoldReason> FIELD =
      new RecordField<>("held", HoldReason.class, false);

  /** The rows of the table in docs/reference/releases.md. */
  public enum Cause {
    PATCH,
    TRUNCATED,
    UNKNOWN_DISK,
    OVERTAKEN,
    OUTDATED,
    OTHER_COMMAND,
    KEPT_OUTDATED,
    BOOT_TEST,
    REBASE,
    KEEP_DEFAULT,
    DOWNLOAD,
    SOURCE,
    PINNED;

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public HoldReason {
    Objects.requireNonNull(cause);
  }

  /** Null unless the fields have a reason that this release understands. */
  public static @Nullable HoldReason in(TaggedFields fields) {
    try {
      return fields.get(FIELD);
    } catch (InvalidObjectException e) {
      DebugLog.ignored("cannot tell why a version was held back", e);
      return null;
    }
  }

  /** Whether the user expected a release, so that the command has failed. */
  public boolean isFailure() {
    return switch (cause) {
      case UNKNOWN_DISK, OVERTAKEN, OUTDATED, OTHER_COMMAND -> true;
      default -> false;
    };
  }

  /** Whether {@code patch} and {@code edit} wait for the candidate, given the default version. */
  public boolean awaitsApproval(long current) {
    return cause == Cause.KEEP_DEFAULT && release == current;
  }

  /** A clause that can follow "because". */
  public String text(String image) {
    String other = image + "@" + release;
    return switch (cause) {
      case PATCH -> "patch has made it, and not released it";
      case TRUNCATED -> "its disk is truncated";
      case UNKNOWN_DISK -> "it has no partition table or file system, unlike " + other;
      case OVERTAKEN -> "the image changed in the meantime, and its default is " + other;
      case OUTDATED -> "it lacks the changes of " + other;
      case OTHER_COMMAND -> "it lacks the changes of " + other + ", which another command made";
      case KEPT_OUTDATED -> "it was added with --keep-default, and lacks the changes of " + other;
      case BOOT_TEST -> "it had to pass a boot test first";
      case REBASE -> "its rebase has conflicts, would undo a rollback, or was not completed";
      case KEEP_DEFAULT -> "it was added with --keep-default";
      case DOWNLOAD -> "it is a fresh download, and lacks the changes of " + other;
      case SOURCE -> "the version that it comes from was not released";
      case PINNED -> "the image was pinned to " + other;
    };
  }

  /**
   * Tells the user who has added a version what happened, and what to do next. Empty if the command
   * may still release it, or the user has asked for a candidate as the first version.
   */
  public Optional<String> warning(ImageReference version) {
    return switch (cause) {
      case PATCH, BOOT_TEST, REBASE -> Optional.empty();
      default -> Optional.of(explain(version)).filter(_ -> release > 0 || cause == Cause.TRUNCATED);
    };
  }

  private String explain(ImageReference version) {
    if (cause == Cause.KEEP_DEFAULT || cause == Cause.PINNED) {
      return "'%1$s' still refers to %1$s@%2$d, not to %3$s; run 'intarsia default %3$s' to release that version, or 'intarsia default %1$s newest' to also follow new versions"
          .formatted(version.name(), release, version);
    }
    String advice =
        switch (cause) {
          case OUTDATED ->
              "merge them with 'intarsia rebase %1$s --onto %2$s', or release it anyway with"
                  + " --replace or 'intarsia default %1$s'";
          case OVERTAKEN -> "repeat the command";
          case OTHER_COMMAND ->
              "to keep them, edit '%2$s' itself, or release it anyway with --replace or 'intarsia"
                  + " default %1$s'";
          case UNKNOWN_DISK ->
              "check the file, or release it anyway with --replace or 'intarsia default %1$s'";
          case DOWNLOAD ->
              "carry them over with 'intarsia patch %2$s', or release it anyway with 'intarsia"
                  + " default %1$s'";
          case TRUNCATED -> "if it is complete, release it with 'intarsia default %1$s'";
          default -> "run 'intarsia default %1$s' to release it";
        };
    return "%s was not made the default, because %s; %s"
        .formatted(version, text(version.name()), advice.formatted(version, version.name()));
  }
}
