package io.intarsia.library.release;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.DefaultSet;
import io.intarsia.catalog.CatalogChange.StatusChanged;
import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Completes each commit, so that states follow the default version, and no version that was held
 * back becomes the default by itself. A pin precedes the change that it guards against, because a
 * crash may keep only the first records of a commit.
 */
public final class ReleaseRules {
  /** Keeps a check-in cheap far behind a pin. */
  private static final int MAX_PASSED_OVER = 100;

  private final Catalog catalog;
  private final ReleaseStates states;
  private final RecordAuthor author;

  public ReleaseRules(Catalog catalog, RecordAuthor author) {
    this.catalog = catalog;
    this.states = new ReleaseStates(catalog);
    this.author = author;
  }

  /** A pin that holds back whatever is newer, until an ordinary version is added. */
  public static DefaultSet automaticPin(Image image) {
    return new DefaultSet(image.id(), image.defaultVersion(), true, false, List.of());
  }

  /** The pin of {@code --keep-default}. It is a user's, but chooses no version. */
  public static DefaultSet keepingPin(Image image) {
    return new DefaultSet(image.id(), image.defaultVersion(), false, true, List.of());
  }

  /**
   * The change that makes a version the default.
   *
   * @param status is recorded with it
   * @param staysPinned whether the pin is a user's; otherwise later versions replace this one
   */
  public static DefaultSet release(
      Image image, VersionId id, VersionStatus status, boolean staysPinned) {
    boolean needsPin = staysPinned || !Objects.equals(image.newestVersion(), id.number());
    var released =
        new VersionStatus.Entry(id, VersionStatus.of(ReleaseState.RELEASED, "").with(status));
    return new DefaultSet(
        image.id(),
        needsPin ? id.number() : null,
        needsPin && !staysPinned,
        false,
        List.of(released));
  }

  /**
   * Returns the records to write. To hold a new version back, a commit follows it with its status.
   * A commit changes at most one version of each user's image.
   */
  public List<VersionRecord> complete(List<VersionRecord> drafts) throws IOException {
    List<VersionRecord> records = new ArrayList<>();
    for (VersionRecord draft : drafts) {
      List<CatalogChange> changes = complete(draft.change(), drafts);
      for (CatalogChange change : migration(draft.change())) {
        records.add(VersionRecord.of(change).by(author));
      }
      for (CatalogChange change : changes) {
        boolean isDraft = change instanceof VersionAdded || change.equals(draft.change());
        records.add(isDraft ? draft.with(change) : VersionRecord.of(change).by(author));
      }
    }
    return records;
  }

  /** Precedes the changes whose effects depend on the states of an image's other versions. */
  private List<CatalogChange> migration(CatalogChange change) throws IOException {
    Image image = null;
    if (change instanceof DefaultSet set) {
      image = image(set.imageId());
    } else if (change instanceof CatalogChange.VersionRemoved removed) {
      image = image(removed.id().imageId());
      if (image != null
          && (image.versionCount() == 1
              || !Objects.equals(image.defaultVersion(), removed.id().number()))) {
        return List.of();
      }
    }
    return image == null ? List.of() : states.migration.changes(image.id());
  }

  private List<CatalogChange> complete(CatalogChange change, List<VersionRecord> commit)
      throws IOException {
    return switch (change) {
      case VersionAdded added when Image.isService(added.imageName()) -> List.of(added);
      case VersionAdded added -> afterRollbacks(add(added, stateIn(commit, added.id())));
      case CatalogChange.AttemptRecorded recorded ->
          List.of(
              new CatalogChange.AttemptRecorded(
                  recorded.imageId(), recorded.attempt().signed(author)));
      case CatalogChange.VersionRemoved removed -> after(fallback(removed.id()), change);
      case CatalogChange.VersionUndeleted(VersionId id) -> undelete(id, change);
      case DefaultSet set -> List.of(withStates(set));
      case StatusChanged changed -> List.of(new StatusChanged(signed(changed.statuses())));
      default -> List.of(change);
    };
  }

  private static List<CatalogChange> after(@Nullable DefaultSet pin, CatalogChange change) {
    return pin == null ? List.of(change) : List.of(pin, change);
  }

  private static ReleaseState stateIn(List<VersionRecord> commit, VersionId id) {
    return commit.stream()
        .flatMap(each ->
            each.change() instanceof StatusChanged changed
                ? changed.statuses().stream()
                : Stream.empty())
        .filter(each -> each.id().equals(id))
        .map(each -> each.status().state())
        .findAny()
        .orElse(ReleaseState.RELEASED);
  }

  private List<CatalogChange> add(VersionAdded draft, ReleaseState state) throws IOException {
    VersionAdded added = withState(draft, state);
    if (state != ReleaseState.RELEASED) {
      return after(guard(added.id()), added);
    }
    Image image = image(added.id().imageId());
    if (image == null) {
      return List.of(added);
    }
    VersionId current = new VersionId(image.id(), Objects.requireNonNull(image.defaultVersion()));
    // Even an older release from another store is better than a default that is not released.
    boolean isDue =
        catalog.status(current).state() != ReleaseState.RELEASED
            || (image.chosenDefault() != null && follows(added, current.number()));
    if (!isDue) {
      return List.of(added);
    }
    if (states.isPinnedByUser(image)) {
      return List.of(
          withState(draft, ReleaseState.CANDIDATE),
          new StatusChanged(List.of(decision(added.id(), ReleaseState.CANDIDATE))));
    }
    boolean isNewest = follows(added, Objects.requireNonNull(image.newestVersion()));
    return List.of(added, automatic(added.id(), isNewest, false));
  }

  /** Precedes the changes that add a release with the rollbacks that it would otherwise end. */
  private List<CatalogChange> afterRollbacks(List<CatalogChange> changes) throws IOException {
    List<VersionStatus.Entry> withdrawn =
        changes.getFirst() instanceof VersionAdded added
                && added.status().state() == ReleaseState.RELEASED
            ? rollbacksByRemoval(added.id())
            : List.of();
    return withdrawn.isEmpty()
        ? changes
        : Stream.concat(Stream.of(new StatusChanged(withdrawn)), changes.stream()).toList();
  }

  /**
   * A removed default counts as withdrawn only until a later version is released, so that it can be
   * undeleted. For a release of {@code patch}, the rollback must last.
   */
  private List<VersionStatus.Entry> rollbacksByRemoval(VersionId next) throws IOException {
    Image image = image(next.imageId());
    if (image == null) {
      return List.of();
    }
    List<VersionStatus.Entry> withdrawn = new ArrayList<>();
    long last =
        Math.max(Objects.requireNonNull(image.defaultVersion()), next.number() - MAX_PASSED_OVER);
    for (long number = next.number() - 1; number > last; number--) {
      VersionId id = new VersionId(image.id(), number);
      VersionStatus status = catalog.status(id);
      if (status.patchStep() != null
          && status.state() == ReleaseState.RELEASED
          && !states.isSuperseded(id)
          && !Objects.requireNonNull(catalog.version(id)).present()) {
        withdrawn.add(decision(id, ReleaseState.WITHDRAWN));
      }
    }
    return withdrawn;
  }

  /** The state is in the version's own record, because a crash may keep none of the later ones. */
  private static VersionAdded withState(VersionAdded added, ReleaseState state) {
    return added.withStatus(added.status().with(VersionStatus.of(state, "")));
  }

  /** A version from another store may be older than one with a lower number. */
  private boolean follows(VersionAdded added, long number) throws IOException {
    Version other =
        Objects.requireNonNull(catalog.version(new VersionId(added.id().imageId(), number)));
    return follows(added.id(), added.created(), other, author.at());
  }

  /** Whether a version that arrives now is newer than another one of its image. */
  public static boolean follows(VersionId id, Instant created, Version other, Instant now) {
    return id.number() > other.id().number()
        && !(created.isBefore(other.created()) && created.isBefore(now));
  }

  private List<CatalogChange> undelete(VersionId id, CatalogChange change) throws IOException {
    Image image = catalog.image(id.imageId());
    Version version = catalog.version(id);
    if (image == null || version == null || Image.isService(image.name())) {
      return List.of(change);
    }
    Undeletion undeletion = new Undeletion(catalog, states, image, version);
    List<CatalogChange> changes = new ArrayList<>(states.migration.changes(image.id()));
    if (undeletion.wasRolledBack()) {
      changes.add(new StatusChanged(List.of(decision(id, ReleaseState.WITHDRAWN))));
    }
    changes.addAll(undeletion.complete(change));
    return changes;
  }

  private static DefaultSet automatic(VersionId id, boolean isNewest, boolean isFallback) {
    return new DefaultSet(
        id.imageId(), isNewest ? null : id.number(), !isNewest, isFallback, List.of());
  }

  /** The pin that keeps a version from becoming the default when it appears. */
  private @Nullable DefaultSet guard(VersionId id) throws IOException {
    Image image = image(id.imageId());
    return image == null || image.chosenDefault() != null ? null : automaticPin(image);
  }

  /** The pin that is needed if a removal would leave another default than the previous release. */
  private @Nullable DefaultSet fallback(VersionId removed) throws IOException {
    Image image = image(removed.imageId());
    if (image == null || !Objects.equals(image.defaultVersion(), removed.number())) {
      return null;
    }
    Version previous = states.previousRelease(image);
    if (previous == null) {
      return null;
    }
    VersionId newest =
        catalog.newestVersions(image.id(), 2).stream()
            .map(Version::id)
            .filter(id -> !id.equals(removed))
            .findFirst()
            .orElseThrow();
    return newest.equals(previous.id()) ? null : automatic(previous.id(), false, true);
  }

  /** Releases the new default version, and records what that means for the other versions. */
  private DefaultSet withStates(DefaultSet set) throws IOException {
    List<VersionStatus.Entry> changes = new ArrayList<>(signed(set.statuses()));
    Image image = image(set.imageId());
    Long number = set.number() != null || image == null ? set.number() : image.newestVersion();
    Version chosen = number == null ? null : catalog.version(new VersionId(set.imageId(), number));
    if (image == null || chosen == null) {
      return withStatuses(set, changes);
    }
    boolean moves = !Objects.equals(number, image.defaultVersion());
    if (!moves && (set.number() == null || !set.isChoice())) {
      return withStatuses(set, changes);
    }
    if (!set.releasesVersion()
        && (states.isSuperseded(chosen.id())
            || (moves && catalog.status(chosen.id()).state() != ReleaseState.RELEASED))) {
      changes.add(decision(chosen.id(), ReleaseState.RELEASED));
    }
    changes.addAll(rollbacksByRemoval(chosen.id()));
    changes.addAll(othersAfter(image, chosen, moves));
    return withStatuses(set, changes);
  }

  private static DefaultSet withStatuses(DefaultSet set, List<VersionStatus.Entry> statuses) {
    return new DefaultSet(
        set.imageId(), set.number(), set.isAutomatic(), set.isFallback(), statuses);
  }

  /** The other versions' new states, and those that so far follow only from the default version. */
  private List<VersionStatus.Entry> othersAfter(Image image, Version chosen, boolean moves)
      throws IOException {
    boolean isRollback = !states.status(image, chosen).state().wasNeverReleased();
    Set<VersionId> replaced =
        states.replacedBy(image, chosen).stream().map(Version::id).collect(Collectors.toSet());
    List<VersionStatus.Entry> changes = new ArrayList<>();
    boolean isNewer = true;
    int removed = 0;
    for (Version version : catalog.versions(image.id(), true).reversed()) {
      VersionId id = version.id();
      isNewer &= !id.equals(chosen.id());
      // A record cannot hold years of expired backups. An undelete makes up for the rest.
      boolean isRecorded =
          version.present()
              ? moves
              : isNewer && removed++ < MAX_PASSED_OVER && states.wasReleased(version);
      if (replaced.contains(id) && !isRollback) {
        changes.add(signed(id, ReleaseStates.SUPERSEDED));
      } else if (isRecorded && !id.equals(chosen.id())) {
        ReleaseState state =
            replaced.contains(id) ? ReleaseState.WITHDRAWN : states.status(image, version).state();
        if (state != catalog.status(id).state()) {
          changes.add(decision(id, state));
        }
      }
    }
    return changes.reversed();
  }

  private VersionStatus.Entry decision(VersionId id, ReleaseState state) {
    return signed(id, VersionStatus.of(state, ""));
  }

  private VersionStatus.Entry signed(VersionId id, VersionStatus status) {
    return new VersionStatus.Entry(id, status.signed(_ -> author));
  }

  private List<VersionStatus.Entry> signed(List<VersionStatus.Entry> entries) {
    return entries.stream()
        .map(each ->
            new VersionStatus.Entry(
                each.id(), each.status().signed(by -> by == null ? author : by)))
        .toList();
  }

  /** Null unless it is a user's image that has a version. */
  private @Nullable Image image(long id) throws IOException {
    Image image = catalog.image(id);
    return image == null || image.versionCount() == 0 || Image.isService(image.name())
        ? null
        : image;
  }
}
