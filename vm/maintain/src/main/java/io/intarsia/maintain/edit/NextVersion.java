package io.intarsia.maintain.edit;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.live.UnsentChanges;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The version that an edit or rebase is about to add to an image.
 *
 * @param before the image's versions when the work began
 */
public record NextVersion(
    LibraryServices library, LiveImages images, String image, List<VersionSummary> before) {
  /**
   * To be called before the version to change is looked up. A server is asked first whether it will
   * take the result, so that no work is wasted.
   */
  public static NextVersion begin(LibraryServices library, LiveImages images, String image)
      throws IOException {
    if (library.local() == null) {
      library.edits().requireCheckIn(image);
    }
    try {
      return new NextVersion(library, images, image, library.versions(image));
    } catch (NoSuchVersionException e) {
      return new NextVersion(library, images, image, List.of());
    }
  }

  /** 0 if the image had no version. */
  int newestSeen() {
    return before.stream().mapToInt(VersionSummary::version).max().orElse(0);
  }

  /** 0 if the image had no version. */
  public int defaultSeen() {
    return before.stream()
        .filter(VersionSummary::isDefault)
        .mapToInt(VersionSummary::version)
        .sum();
  }

  /** Throws if a candidate awaits approval, because the user may or may not want its changes. */
  void requireNoWaitingCandidate() throws LibraryException {
    VersionSummary waiting = VersionSummary.awaitingApproval(before).orElse(null);
    if (waiting != null) {
      throw new LibraryException(
          "%1$s@%2$d was added with --keep-default, and has not been released; edit %1$s@%2$d to keep its changes, or %1$s@%3$d to leave them out"
              .formatted(image, waiting.version(), defaultSeen()));
    }
  }

  /** Returns null if nothing was written. */
  public @Nullable CheckInResult commit(
      TemporaryImage live, CommitRequest request, Progress progress) throws IOException {
    CommitRequest checked =
        new CommitRequest(
            image,
            request.message(),
            request.derivedFrom(),
            request.keepDefault(),
            newestSeen(),
            request.patchStep(),
            Objects.requireNonNullElse(request.release(), ReleaseRequest.NONE)
                .withDefaultSeen(defaultSeen()));
    return new UnsentChanges(library, images).commit(live, checked, progress);
  }
}
