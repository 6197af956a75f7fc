package io.intarsia.library.defaults;

import io.intarsia.library.release.HoldReason;
import org.jspecify.annotations.Nullable;

/**
 * What a command knows about its new version, for {@link DefaultRule}. A server of release 0.9.0
 * ignores it, and applies its own rules.
 *
 * @param hold why the command wants a candidate; null if it wants a release
 * @param replace whether to release the version even if it lacks the current release
 * @param defaultSeen the number of the default version when the command began, or 0 if there was
 *     none; null unless the command has itself made the changes
 * @param source the number of the image's own version that was changed, if that is not the parent
 * @param recipe identifies the command that builds the image afresh: {@link #DOWNLOAD}, or the
 *     description of an edit
 * @param cloneRecord the number of the record that created the live image that is committed
 * @param liveFile the path of the live directory's file that is committed
 * @param isUnknownDisk whether nothing was recognized in a file whose format the user did not name
 * @param history that of a version from another store
 * @param command identifies an edit, so that a retry can recognize its result
 */
public record ReleaseRequest(
    HoldReason.@Nullable Cause hold,
    boolean replace,
    @Nullable Integer defaultSeen,
    @Nullable Integer source,
    @Nullable String recipe,
    @Nullable Long cloneRecord,
    @Nullable String liveFile,
    boolean isUnknownDisk,
    @Nullable History history,
    @Nullable String command) {
  public static final ReleaseRequest NONE = of(null, false);

  /** The recipe of {@code refresh}, and the start of the notes that describe a download. */
  public static final String DOWNLOAD = "download ";

  public static ReleaseRequest of(HoldReason.@Nullable Cause hold, boolean replace) {
    return new ReleaseRequest(hold, replace, null, null, null, null, null, false, null, null);
  }

  public ReleaseRequest withHold(HoldReason.@Nullable Cause other) {
    return new ReleaseRequest(
        other,
        replace,
        defaultSeen,
        source,
        recipe,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest replacing() {
    return new ReleaseRequest(
        hold,
        true,
        defaultSeen,
        source,
        recipe,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest withDefaultSeen(int other) {
    return new ReleaseRequest(
        hold,
        replace,
        other,
        source,
        recipe,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest withSource(int other) {
    return new ReleaseRequest(
        hold,
        replace,
        defaultSeen,
        other,
        recipe,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest withRecipe(String other) {
    return new ReleaseRequest(
        hold,
        replace,
        defaultSeen,
        source,
        other,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest withCloneRecord(long other) {
    return new ReleaseRequest(
        hold,
        replace,
        defaultSeen,
        source,
        recipe,
        other,
        liveFile,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest withLiveFile(String other) {
    return new ReleaseRequest(
        hold,
        replace,
        defaultSeen,
        source,
        recipe,
        cloneRecord,
        other,
        isUnknownDisk,
        history,
        command);
  }

  public ReleaseRequest withUnknownDisk() {
    return new ReleaseRequest(
        hold, replace, defaultSeen, source, recipe, cloneRecord, liveFile, true, history, command);
  }

  public ReleaseRequest withHistory(@Nullable History other) {
    return new ReleaseRequest(
        hold,
        replace,
        defaultSeen,
        source,
        recipe,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        other,
        command);
  }

  public ReleaseRequest withCommand(String other) {
    return new ReleaseRequest(
        hold,
        replace,
        defaultSeen,
        source,
        recipe,
        cloneRecord,
        liveFile,
        isUnknownDisk,
        history,
        other);
  }
}
