package io.intarsia.library.transfer;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.history.StatusRights;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.release.ReleaseRules;
import io.intarsia.library.release.ReleaseStates;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Decides what a store takes over from the status that a version has at its sender. A pin that a
 * user has set in this store takes precedence over the sender's release.
 */
record ReceivedStatus(VersionStatus sent, boolean keepsDefault) {
  /** Omits what has a meaning only in this store, and a release that nobody has recorded. */
  static VersionStatus toSend(ReleaseStates states, Image image, Version version)
      throws IOException {
    VersionStatus status = states.status(image, version).newerThan(VersionStatus.NONE);
    boolean isImplied =
        status.state() == ReleaseState.RELEASED
            && Objects.requireNonNull(status.decision()).by() == null;
    return isImplied ? status.withDecision(null) : status;
  }

  /** Only an administrator can speak for other users, and nobody for the future. */
  static ReceivedStatus of(Workspace workspace, SentVersion version, boolean keepsDefault)
      throws IOException {
    Principal user = workspace.permissions().principal();
    Instant now = workspace.now();
    VersionStatus sent =
        Objects.requireNonNullElse(version.status(), VersionStatus.NONE)
            .newerThan(VersionStatus.NONE)
            .signed(by ->
                by == null
                    ? null
                    : new RecordAuthor(
                        user.administrator() ? by.name() : user.name(),
                        by.at().isAfter(now) ? now : by.at()));
    return new ReceivedStatus(sent, keepsDefault);
  }

  /** The records that follow the one which adds the version. */
  List<VersionRecord> ofNew(Catalog catalog, VersionId id) throws IOException {
    if (sent.state() != ReleaseState.RELEASED) {
      return records(id, sent);
    }
    if (keepsDefault) {
      return records(id, sent.with(VersionStatus.of(ReleaseState.CANDIDATE, "")));
    }
    Image image = catalog.image(id.imageId());
    boolean isPinned = image != null && new ReleaseStates(catalog).isPinnedByUser(image);
    return records(id, isPinned ? sent.withDecision(null) : sent);
  }

  /** The records that bring the status of a version up to date. */
  List<VersionRecord> ofExisting(Workspace workspace, Catalog catalog, Version version)
      throws IOException {
    Image image = Objects.requireNonNull(catalog.image(version.id().imageId()));
    if (!StatusRights.mayChange(workspace, catalog, image, version)) {
      return List.of();
    }
    ReleaseStates states = new ReleaseStates(catalog);
    VersionStatus own = states.status(image, version);
    VersionStatus news = sent.newerThan(own);
    if (news.decision() == null) {
      return records(version.id(), news);
    }
    long current = Objects.requireNonNullElse(image.defaultVersion(), 0L);
    long number = version.id().number();
    if (news.state() == ReleaseState.RELEASED
        && own.state() != ReleaseState.RELEASED
        && number >= current
        && !keepsDefault
        && !states.isPinnedByUser(image)) {
      return List.of(VersionRecord.of(ReleaseRules.release(image, version.id(), news, false)));
    }
    boolean isAccepted =
        switch (news.state()) {
          case CANDIDATE -> own.state() == ReleaseState.CANDIDATE;
          case REJECTED -> own.state().wasNeverReleased();
          case WITHDRAWN -> number != current;
          case RELEASED ->
              own.state() == ReleaseState.RELEASED
                  || (number < current && own.state() == ReleaseState.CANDIDATE);
        };
    return records(version.id(), isAccepted ? news : news.withDecision(null));
  }

  private static List<VersionRecord> records(VersionId id, VersionStatus change) {
    return change.equals(VersionStatus.NONE)
        ? List.of()
        : List.of(VersionRecord.of(new CatalogChange.StatusChanged(id, change)));
  }
}
