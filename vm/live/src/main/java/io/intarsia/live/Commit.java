package io.intarsia.live;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.overlay.LayerStack;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores a sealed live image as a version and rebases the live image onto it. After a crash in
 * between, the writes remain for the next commit.
 */
final class Commit {
  private Commit() {}

  static @Nullable CheckInResult run(
      LibraryServices library, SealedImage sealed, CommitRequest commit, Progress progress)
      throws IOException {
    LayerStack disk = sealed.disk();
    LiveRecord live = sealed.live();
    new LiveDirectory(library.directory())
        .failureMark(live)
        .requireAbsent(live.name(), LiveSeal.of(library));
    if (disk.nextChanged(0) >= disk.size()
        && !live.hasAutomaticCommit()
        && !repeatsRefusedCommit(library, live, commit)) {
      return null;
    }
    CheckInResult result = store(library, live, disk, commit, progress);
    sealed.rebase(new ImageReference(result.image(), result.version()));
    return withTakeoverNote(live, result);
  }

  /** Only stores the version. */
  static CheckInResult store(
      LibraryServices library,
      LiveRecord live,
      LayerStack disk,
      CommitRequest commit,
      Progress progress)
      throws IOException {
    LiveRecord.Base base = live.base();
    // Read after sealing: whoever else has written to these layers has deleted the mark before.
    VersionTrust trust =
        new LiveDirectory(library.directory()).editMark(live).read(LiveSeal.of(library));
    String image = commit.image() == null ? defaultImage(library, live) : commit.image();
    CheckInRequest request =
        CheckInRequest.builder(image)
            .derivedFrom(
                commit.derivedFrom() == null ? backingVersion(library, base) : commit.derivedFrom())
            .message(commit.message())
            .keepDefault(commit.keepDefault())
            .newestSeen(commit.newestSeen())
            .trust(trust)
            .release(release(live, image, commit))
            .patchStep(commit.patchStep())
            .build();
    ChangedDisk changed =
        new ChangedDisk(
            disk, base == null ? null : base.id(), base == null ? 0 : base.disk(), disk);
    return library.checkIn(changed, request, progress);
  }

  /** A user who follows the advice of a refused commit has not written anything since. */
  private static boolean repeatsRefusedCommit(
      LibraryServices library, LiveRecord live, CommitRequest commit) throws IOException {
    LiveRecord.Base base = live.base();
    return base != null
        && commit.release() != null
        && commit.release().replace()
        && versions(library, base.image()).stream()
            .anyMatch(each ->
                each.version() == base.version() && each.held() != null && each.held().isFailure());
  }

  /** The backing version counts even if it has been removed. */
  private static ReleaseRequest release(LiveRecord live, String image, CommitRequest commit) {
    ReleaseRequest release = commit.release();
    if (release == null) {
      release = ReleaseRequest.NONE.withCloneRecord(live.id());
    }
    LiveRecord.Base base = live.base();
    return base != null && base.image().equals(image)
        ? release.withSource((int) base.version())
        : release;
  }

  /** Adds a note if the version went to a different image than the backing version's. */
  private static CheckInResult withTakeoverNote(LiveRecord live, CheckInResult result) {
    LiveRecord.Base base = live.base();
    String name = live.formerName();
    return name == null || (base != null && base.image().equals(result.image()))
        ? result
        : result.withNote(
            "another host took over '"
                + name
                + "'; this version contains the data written on this host, which was kept as the"
                + " live image '"
                + live.name()
                + "'");
  }

  /** The backing version by name, since other versions may share its disk; null if removed. */
  private static @Nullable ImageReference backingVersion(
      LibraryServices library, LiveRecord.@Nullable Base base) throws IOException {
    if (base == null) {
      return null;
    }
    return versions(library, base.image()).stream()
        .filter(each -> each.version() == base.version())
        .map(each -> new ImageReference(each.image(), each.version()))
        .findAny()
        .orElse(null);
  }

  /** Never the image that was cloned, whose users would get this disk, unless a commit named it. */
  private static String defaultImage(LibraryServices library, LiveRecord live) throws IOException {
    LiveRecord.Base base = live.base();
    String name = live.name();
    if (live.formerName() != null) {
      return name; // separate from the versions of the live image that took over
    }
    if (base == null || !base.hasVersion()) {
      throw new LibraryException(
          "'" + name + "' was not cloned from an image; specify the image to commit it to");
    }
    if (live.wasCommitted()) {
      return base.image();
    }
    if (name.equals(base.image()) || !versions(library, name).isEmpty()) {
      throw new LibraryException(
          "the image '%1$s' already exists; name the image to commit to, as in 'intarsia commit %1$s NEW_IMAGE'"
              .formatted(name));
    }
    return name;
  }

  private static List<VersionSummary> versions(LibraryServices library, String image)
      throws IOException {
    try {
      return library.versions(image);
    } catch (NotFoundException e) {
      return List.of();
    }
  }
}
