package io.intarsia.maintain.edit;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ConcurrentVersions;
import io.intarsia.library.progress.Progress;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.live.UnsentChanges;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The version that an edit or rebase is about to add to an image. */
public record NextVersion(
    LibraryServices library, LiveImages images, String image, ConcurrentVersions concurrent) {
  /**
   * To be called before the version to change is looked up. A server is asked first whether it will
   * take the result, so that no work is wasted.
   */
  public static NextVersion begin(LibraryServices library, LiveImages images, String image)
      throws IOException {
    if (library.local() == null) {
      library.edits().requireCheckIn(image);
    }
    return new NextVersion(library, images, image, ConcurrentVersions.begin(library, image));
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
            concurrent.newestSeen(),
            request.patchStep());
    return new UnsentChanges(library, images).commit(live, checked, progress);
  }
}
