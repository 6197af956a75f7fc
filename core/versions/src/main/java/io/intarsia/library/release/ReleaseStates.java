package io.intarsia.library.release;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionRecordCodec;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the states of versions. Serves one operation. */
public final class ReleaseStates {
  /**
   * A release that an older candidate has replaced. It is the only kind that has a reason, and
   * stays released although it is newer than the default.
   */
  static final VersionStatus SUPERSEDED =
      VersionStatus.of(ReleaseState.RELEASED, "an older candidate was released after it");

  private final Catalog catalog;
  final StateMigration migration;

  public ReleaseStates(Catalog catalog) {
    this.catalog = catalog;
    this.migration = new StateMigration(catalog);
  }

  /** The status of a version, which always has a decision. */
  public VersionStatus status(Image image, Version version) throws IOException {
    VersionStatus recorded = catalog.status(version.id());
    ReleaseState state = recorded.state();
    if (state == ReleaseState.RELEASED && !isSuperseded(recorded) && isPassedOver(image, version)) {
      boolean isCandidate = version.present() && !wasReleased(version);
      return recorded.with(
          VersionStatus.of(isCandidate ? ReleaseState.CANDIDATE : ReleaseState.WITHDRAWN, ""));
    }
    return VersionStatus.of(state, "").with(recorded);
  }

  /** Whether a version, which may have been removed, is or was a candidate or rejected. */
  public boolean wasNeverReleased(Image image, long number) throws IOException {
    VersionId id = new VersionId(image.id(), number);
    VersionStatus.Decision decision = catalog.status(id).decision();
    if (decision != null) {
      return decision.state().wasNeverReleased();
    }
    Long current = image.defaultVersion();
    Version version = current == null || number <= current ? null : catalog.version(id);
    return version != null && isPassedOver(image, version) && !wasReleased(version);
  }

  /** Whether a version is newer than the default. After a merge, its number alone does not tell. */
  boolean isPassedOver(Image image, Version version) throws IOException {
    Long number = image.defaultVersion();
    if (number == null
        || version.id().number() <= number
        || (version.present() && image.chosenDefault() == null)) {
      return false;
    }
    Version current = catalog.version(new VersionId(image.id(), number));
    if (current == null || !version.created().isBefore(current.created())) {
      return true;
    }
    List<VersionId> order = catalog.versions(image.id(), true).stream().map(Version::id).toList();
    return order.indexOf(version.id()) > order.indexOf(current.id());
  }

  /** The latest release other than the default version; null if there is none. */
  public @Nullable Version previousRelease(Image image) throws IOException {
    Version latest = null;
    for (Version version : catalog.versions(image.id(), false)) {
      if (!Objects.equals(image.defaultVersion(), version.id().number())
          && status(image, version).state() == ReleaseState.RELEASED
          && wasReleased(version)
          && (latest == null || wasReleasedAfter(version, latest, true))) {
        latest = version;
      }
    }
    return latest;
  }

  /**
   * The newer releases, including removed ones, that a version replaces if it becomes the default.
   * That is a rollback, unless the version was never released.
   */
  List<Version> replacedBy(Image image, Version chosen) throws IOException {
    boolean isFirstRelease = status(image, chosen).state().wasNeverReleased();
    List<Version> replaced = new ArrayList<>();
    for (Version newer : catalog.versions(image.id(), true).reversed()) {
      if (newer.id().equals(chosen.id())) {
        break;
      }
      if (status(image, newer).state() == ReleaseState.RELEASED
          && (newer.present() || wasReleased(newer))
          && (isFirstRelease ? !isSuperseded(newer.id()) : wasReleasedAfter(newer, chosen, true))) {
        replaced.add(newer);
      }
    }
    return replaced.reversed();
  }

  /** Releases are in the order of their versions, except that a superseded one comes earlier. */
  boolean wasReleasedAfter(Version version, Version other, boolean isNewer) throws IOException {
    boolean isSuperseded = isSuperseded(version.id());
    if (!isSuperseded && !isSuperseded(other.id())) {
      return isNewer;
    }
    int order = decided(version).compareTo(decided(other));
    return order != 0 ? order > 0 : !isSuperseded || (isNewer && isSuperseded(other.id()));
  }

  private Instant decided(Version version) throws IOException {
    VersionStatus.Decision decision = catalog.status(version.id()).decision();
    RecordAuthor by = decision == null ? null : decision.by();
    return by == null ? version.created() : by.at();
  }

  /** See {@link #SUPERSEDED}. */
  public boolean isSuperseded(VersionId id) throws IOException {
    return isSuperseded(catalog.status(id));
  }

  public static boolean isSuperseded(VersionStatus status) {
    return status.state() == ReleaseState.RELEASED && !status.reason().isEmpty();
  }

  /** Whether a version was released, and no rollback has been recorded. */
  boolean wasReleased(Version version) throws IOException {
    VersionStatus.Decision decision = catalog.status(version.id()).decision();
    return (decision == null ? migration.state(version.id()) : decision.state())
        == ReleaseState.RELEASED;
  }

  /** Why a version was held back; null unless it is a candidate whose record tells. */
  public @Nullable HoldReason holdReason(Version version) throws IOException {
    boolean isCandidate = catalog.status(version.id()).state() == ReleaseState.CANDIDATE;
    byte[] payload = isCandidate ? catalog.record(version.recordNumber()) : null;
    return payload == null ? null : HoldReason.in(VersionRecordCodec.decode(payload).fields());
  }

  /** Whether a user has pinned the default version, so that no new version replaces it. */
  public boolean isPinnedByUser(Image image) throws IOException {
    return image.chosenDefault() != null && !catalog.isPinAutomatic(image.id());
  }
}
