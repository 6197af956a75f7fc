package io.intarsia.maintain.rebase;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.maintain.edit.NextVersion;
import io.intarsia.maintain.rebase.merge.Conflict;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a version from becoming the default if it has unresolved file conflicts or undoes a
 * rollback. Only the stored version shows that, so it is committed as a candidate, and released
 * afterwards.
 *
 * @param releases whether the version would have become the default without this hold
 */
record ConflictHold(NextVersion next, boolean releases) {
  static ConflictHold begin(NextVersion next, RebaseRequest request) throws IOException {
    return new ConflictHold(
        next, request.hold() == null && next.library().releases().holdDefault(next.image()));
  }

  /** Records the open conflicts, or ends the hold. Returns {@link RebaseResult#overtaken}. */
  @Nullable String settle(CheckInResult created, List<Conflict> conflicts, boolean undoesRollback)
      throws IOException {
    ReleaseService service = next.library().releases();
    ImageReference version = new ImageReference(created.image(), created.version());
    List<String> open = Conflict.openPaths(conflicts);
    int from = next.defaultSeen();
    if (!open.isEmpty()) {
      service.record(
          version, VersionStatus.of(new VersionStatus.Conflicts(open.size(), open, null)));
    } else if (releases && !undoesRollback && !created.isRefused()) {
      String obstacle;
      try {
        obstacle =
            service.release(
                new ReleaseService.Release(version, ReleaseState.CANDIDATE, from, null, false));
      } catch (NotAllowedException e) {
        obstacle = e.getMessage();
      }
      return obstacle == null ? null : version + " was not made the default, because " + obstacle;
    }
    return null;
  }
}
