package io.intarsia.library.history;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.OrderLabels;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.SavedOptions;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the records as a log: who changed what, and when. */
public final class ChangeLog {
  private final Workspace workspace;
  private final ImagePermissions permissions;
  private final ReadableVersions readable;
  private final Catalog catalog;
  private final @Nullable Image imageFilter;

  /** The images that the filter admits, by id, including those hidden from the user. */
  private final Map<Long, Image> images = new HashMap<>();

  private final Set<Long> visible = new HashSet<>();

  /** Live images by id, discarded ones as well. */
  private final Map<Long, CatalogChange.LiveCreated> live = new HashMap<>();

  /** The names of the images as of the record being read, by id. */
  private final Map<Long, String> names = new HashMap<>();

  private final List<LogEntry> entries = new ArrayList<>();

  /** The positions of the check-ins in {@link #entries}, if commits are joined with them. */
  private final Map<VersionId, Integer> checkIns = new HashMap<>();

  private final boolean joinsCommits;

  private ChangeLog(
      Workspace workspace, Catalog catalog, @Nullable Image imageFilter, boolean joinsCommits)
      throws IOException {
    this.joinsCommits = joinsCommits;
    this.workspace = workspace;
    this.permissions = workspace.permissions();
    this.readable = workspace.readable(catalog);
    this.catalog = catalog;
    this.imageFilter = imageFilter;
    for (Image image : imageFilter == null ? catalog.images() : List.of(imageFilter)) {
      images.put(image.id(), image);
      if (permissions.maySee(image) && !readable.excludes(image)) {
        visible.add(image.id());
      }
    }
  }

  /** The changes to readable images, oldest first; a null name or time does not filter. */
  public static List<LogEntry> read(
      Workspace workspace, Catalog catalog, @Nullable String name, @Nullable Instant since)
      throws IOException {
    Image imageFilter =
        name == null ? null : VersionFinder.known(workspace.permissions(), catalog, name);
    return new ChangeLog(workspace, catalog, imageFilter, false).since(since);
  }

  /** The check-ins in an image's log. Reads only their records. */
  public static List<LogEntry> checkIns(Workspace workspace, Catalog catalog, String name)
      throws IOException {
    Image image = VersionFinder.known(workspace.permissions(), catalog, name);
    ChangeLog log = new ChangeLog(workspace, catalog, image, false);
    List<Version> versions = catalog.versions(image.id(), true);
    for (long number : versions.stream().map(Version::recordNumber).distinct().sorted().toList()) {
      VersionRecord entry = log.record(number);
      if (entry != null && entry.change() instanceof CatalogChange.VersionAdded) {
        log.add(number, entry, time(entry));
      }
    }
    return log.entries;
  }

  /** The log of all images, with one entry for a commit and the check-in that it made. */
  public static List<LogEntry> activity(
      Workspace workspace, Catalog catalog, @Nullable Instant since) throws IOException {
    return new ChangeLog(workspace, catalog, null, true).since(since);
  }

  private List<LogEntry> since(@Nullable Instant time) throws IOException {
    if (time == null) {
      read(1, Instant.MIN);
    } else {
      long first = catalog.firstRecordSince(time);
      read(first == 1 || needsEarlierRecords(first) ? 1 : first, time);
    }
    return entries;
  }

  /** Whether a record from this one on refers to a name that only earlier records have. */
  private boolean needsEarlierRecords(long first) throws IOException {
    for (long number = first, end = catalog.lastRecord(); number <= end; number++) {
      VersionRecord entry = record(number);
      boolean refersBack =
          switch (entry == null ? null : entry.change()) {
            case CatalogChange.ImageRenamed _ -> true;
            case CatalogChange.LiveTakenOver taken -> taken.id() < first;
            case CatalogChange.LiveRebased rebased ->
                imageFilter == null && rebased.id() < first && !isAutomatic(rebased);
            case CatalogChange.LiveDiscarded discarded -> discarded.id() < first;
            case null, default -> false;
          };
      if (refersBack) {
        return true;
      }
    }
    return false;
  }

  private void read(long first, Instant since) throws IOException {
    Instant last = Instant.MIN;
    for (long number = first, end = catalog.lastRecord(); number <= end; number++) {
      VersionRecord entry = record(number);
      if (entry == null) {
        continue;
      }
      if (entry.change() instanceof CatalogChange.LiveCreated created) {
        live.put(number, created);
      } else if (entry.change() instanceof CatalogChange.LiveTakenOver taken) {
        takeOver(number, taken);
      }
      // a record without a time was written between its neighbours
      Instant time = time(entry);
      last = time == null ? last : time;
      if (!last.isBefore(since)) {
        add(number, entry, time);
      }
      if (entry.change() instanceof CatalogChange.VersionAdded added) {
        names.putIfAbsent(added.id().imageId(), added.imageName());
      } else if (entry.change() instanceof CatalogChange.ImageRenamed renamed) {
        names.put(renamed.imageId(), renamed.newName());
      }
    }
  }

  private boolean isAutomatic(CatalogChange.LiveRebased rebased) {
    Image image = images.get(rebased.base().version().imageId());
    return image != null && image.name().equals(AutomaticVersion.IMAGE);
  }

  private void takeOver(long number, CatalogChange.LiveTakenOver taken) {
    CatalogChange.LiveCreated old = live.get(taken.id());
    if (old != null) {
      live.put(number, old);
      live.put(
          taken.id(),
          new CatalogChange.LiveCreated(
              taken.keptAs(),
              old.owner(),
              old.created(),
              old.virtualBytes(),
              old.key(),
              old.base(),
              null));
    }
  }

  /** Reads a record; null if it is damaged, which {@code verify} reports. */
  private @Nullable VersionRecord record(long number) throws IOException {
    try {
      return workspace.decodedRecord(catalog, number);
    } catch (StoreException e) {
      return null;
    }
  }

  private static @Nullable Instant time(VersionRecord entry) {
    RecordAuthor author = entry.author();
    if (author != null) {
      return author.at();
    }
    return switch (entry.change()) {
      case CatalogChange.VersionAdded added -> added.created();
      case CatalogChange.VersionRemoved removed -> removed.at();
      case CatalogChange.LiveCreated created -> created.created();
      default -> null;
    };
  }

  private static @Nullable String user(VersionRecord entry) {
    RecordAuthor author = entry.author();
    if (author != null) {
      return author.name();
    }
    return switch (entry.change()) {
      case CatalogChange.VersionAdded added -> added.owner();
      case CatalogChange.LiveCreated created -> created.owner();
      default -> null;
    };
  }

  private void add(long number, VersionRecord entry, @Nullable Instant time) throws IOException {
    List<VersionId> purged = RemovedVersions.purged(entry);
    for (VersionId version : purged) {
      add(number, entry, time, of("purge", version, null));
    }
    if (purged.isEmpty()) {
      add(number, entry, time, event(number, entry.change()));
    }
  }

  private void add(
      long number, VersionRecord entry, @Nullable Instant time, @Nullable Event event) {
    if (event != null && !joinWithCheckIn(entry.change(), event)) {
      if (joinsCommits && entry.change() instanceof CatalogChange.VersionAdded added) {
        checkIns.put(added.id(), entries.size());
      }
      entries.add(
          new LogEntry(
              number,
              time == null ? null : VersionLists.time(time),
              user(entry),
              event.action,
              event.image,
              event.version,
              event.detail));
    }
  }

  /** Returns whether the change is a commit that has replaced the entry of its check-in. */
  private boolean joinWithCheckIn(CatalogChange change, Event commit) {
    LiveBase base = change instanceof CatalogChange.LiveRebased rebased ? rebased.base() : null;
    Integer position = base == null ? null : checkIns.remove(base.version());
    if (position == null) {
      return false;
    }
    LogEntry checkIn = entries.get(position);
    String detail =
        "from " + commit.image + (checkIn.detail() == null ? "" : ": " + checkIn.detail());
    entries.set(
        position,
        new LogEntry(
            checkIn.record(),
            checkIn.time(),
            checkIn.user(),
            commit.action,
            checkIn.image(),
            checkIn.version(),
            detail));
    return true;
  }

  private record Event(
      String action, String image, @Nullable Long version, @Nullable String detail) {}

  private @Nullable Event event(long number, CatalogChange change) throws IOException {
    return switch (change) {
      case CatalogChange.VersionAdded added -> of("checkin", added.id(), added.message());
      case CatalogChange.VersionReplaced replaced -> of("reindex", replaced.id(), null);
      case CatalogChange.VersionRemoved removed -> of("remove", removed.id(), null);
      case CatalogChange.VersionUndeleted undeleted -> of("undelete", undeleted.id(), null);
      case CatalogChange.VersionProtected changed ->
          of(changed.isProtected() ? "protect" : "unprotect", changed.id(), null);
      case CatalogChange.ImageRenamed renamed -> {
        String old = names.get(renamed.imageId());
        String from = old == null ? "" : "from " + old + " ";
        yield of("rename", renamed.imageId(), from + "to " + renamed.newName());
      }
      case CatalogChange.StatusChanged changed -> rejection(changed.statuses());
      case CatalogChange.DefaultSet set
          when set.isAutomatic() && !set.isFallback() && !set.releasesVersion() ->
          null;
      case CatalogChange.DefaultSet set ->
          of("default", set.imageId(), set.number() == null ? "the newest" : "@" + set.number());
      case CatalogChange.ImageLocked locked ->
          of(locked.locked() ? "lock" : "unlock", locked.imageId(), reason(locked.lock()));
      case CatalogChange.AccessChanged changed -> {
        Image image = images.get(changed.imageId());
        yield image != null && permissions.seesAllGrants(image)
            ? of("access", image.id(), text(changed.grants()))
            : null;
      }
      case CatalogChange.OwnerChanged changed ->
          of("access", changed.imageId(), "owner " + changed.owner());
      case CatalogChange.ImageDescribed described ->
          of("describe", described.imageId(), described.description());
      case CatalogChange.OptionsSaved saved ->
          of("options", saved.imageId(), words(saved.options()));
      case CatalogChange.ImageLabeled labeled ->
          labeled.labels().size() == 1 && OrderLabels.isKey(labeled.labels().getFirst().key())
              ? null
              : of("label", labeled.imageId(), labels(labeled.labels()));
      case CatalogChange.LiveCreated created -> ofLive("clone", number, created.base());
      case CatalogChange.LiveTakenOver taken -> {
        Event event = ofLive("takeover", number, null);
        yield event == null
            ? null
            : new Event(
                event.action,
                event.image,
                null,
                "by " + taken.host().name() + "; the previous data is kept as " + taken.keptAs());
      }
      case CatalogChange.LiveRebased rebased ->
          isAutomatic(rebased) ? null : ofLive("commit", rebased.id(), rebased.base());
      case CatalogChange.LiveDiscarded discarded -> ofLive("discard", discarded.id(), null);
      case CatalogChange.LiveGrouped _,
          CatalogChange.LiveResized _,
          CatalogChange.AttemptRecorded _ ->
          null;
      case CatalogChange.RecordLost _, CatalogChange.LossAccepted _ -> null; // of no known image
    };
  }

  private static String words(SavedOptions saved) {
    return saved.options().isEmpty()
        ? "none"
        : String.join(" ", saved.options().stream().map(each -> each.kind().word()).toList());
  }

  /** Scans and tests change nothing that a user did, so only a rejection is logged. */
  private @Nullable Event rejection(List<VersionStatus.Entry> changes) throws IOException {
    for (VersionStatus.Entry change : changes) {
      if (change.status().state() == ReleaseState.REJECTED) {
        return of("reject", change.id(), change.status().reason());
      }
    }
    return null;
  }

  private @Nullable Event of(String action, VersionId version, @Nullable String detail)
      throws IOException {
    Event event = of(action, version.imageId(), detail);
    Image image = images.get(version.imageId());
    return event == null || image == null || !readable.contains(image, version.number())
        ? null
        : new Event(action, event.image, version.number(), detail);
  }

  /** Null where the event is not for this user, or about another image. */
  private @Nullable Event of(String action, long imageId, @Nullable String detail) {
    Image image = images.get(imageId);
    return image == null
            || !visible.contains(imageId)
            || (imageFilter != null && imageFilter.id() != imageId)
        ? null
        : new Event(action, image.name(), null, detail);
  }

  private @Nullable Event ofLive(String action, long id, @Nullable LiveBase base)
      throws IOException {
    CatalogChange.LiveCreated created = live.get(id);
    if (imageFilter != null || created == null || !permissions.mayUse(created.owner())) {
      return null;
    }
    String on =
        base == null ? null : VersionLists.name(readable, new ImagesById(catalog), base.version());
    return new Event(action, created.name(), null, on == null ? null : "on " + on);
  }

  private static @Nullable String reason(@Nullable ImageLock lock) {
    return lock == null ? null : lock.reason();
  }

  private static String text(List<AccessGrant> grants) {
    return grants.stream()
        .map(grant -> grant.subject() + ":" + name(grant.right()))
        .collect(Collectors.joining(", "));
  }

  private static String name(@Nullable AccessRight right) {
    return right == null ? "none" : right.name().toLowerCase(Locale.ROOT);
  }

  private static String labels(List<ImageLabel> labels) {
    return labels.stream()
        .map(label -> label.key() + "=" + (label.value() == null ? "" : label.value()))
        .collect(Collectors.joining(", "));
  }
}
