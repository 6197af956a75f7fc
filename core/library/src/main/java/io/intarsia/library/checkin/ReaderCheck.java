package io.intarsia.library.checkin;

import io.intarsia.library.checkin.plan.PlacePlan;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import java.util.List;
import java.util.Objects;

/** Checks whether a stored image was indexed by the current file system readers. */
final class ReaderCheck {
  private ReaderCheck() {}

  /** Compares the stored places with those of a plan or a survey. */
  static boolean isUpToDate(StoredImage stored, List<PlacePlan> now) {
    if (stored.places().size() != now.size()) {
      return false;
    }
    for (PlacePlan place : now) {
      StoredPlace before = stored.place(place.place().name());
      if (before == null || !isSame(before, place)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Problems are compared only for unread places; the others arise later, while trees are written.
   */
  private static boolean isSame(StoredPlace before, PlacePlan now) {
    PlacePlan.FilePlan files = now.files();
    String reader = before.fileSystem() == null ? null : before.fileSystem().reader();
    String readerNow = files == null ? null : files.readerVersion();
    return Objects.equals(reader, readerNow)
        && Objects.equals(before.signature(), now.signature())
        && (files != null || Objects.equals(before.problem(), now.problem()));
  }
}
