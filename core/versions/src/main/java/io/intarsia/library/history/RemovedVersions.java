package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.SettingsFiles;
import io.intarsia.store.Store;
import io.intarsia.store.StoreSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/**
 * The removed versions that {@code undelete.days} or a {@link GracePeriod} keeps from gc. A purge
 * ends that; its record is specified in docs/internals/formats/record.md. Serves one operation.
 */
public final class RemovedVersions {
  private static final String PURGE = "purge ";
  private static final int PURGES_PER_RECORD = 10_000;

  /** Marks the record of a removal by retention that has no {@link GracePeriod}. */
  public static final String EXPIRED = "expired";

  private final Workspace workspace;

  /** Those in their grace period, as of a record. gc asks again while it blocks all commits. */
  private List<Version> inGrace = List.of();

  private long inGraceRecord;

  private record Removal(Version version, boolean isByRetention) {}

  public RemovedVersions(Workspace workspace) {
    this.workspace = workspace;
  }

  /**
   * The versions that were removed recently enough and have not been purged since. Those that
   * retention removed count only while there is space, so that they never make a backup fail.
   */
  public List<Version> retained(Catalog catalog) throws IOException {
    GracePeriod grace = new GracePeriod(workspace);
    long lastRecord = catalog.lastRecord();
    if (lastRecord != inGraceRecord) {
      inGrace = grace.recent(catalog);
      inGraceRecord = lastRecord;
    }
    List<Version> retained = new ArrayList<>();
    List<Version> expired = new ArrayList<>(inGrace);
    for (Removal each : withinUndeleteDays(catalog)) {
      (each.isByRetention() ? expired : retained).add(each.version());
    }
    if (!expired.isEmpty() && !grace.isShortOfSpace(catalog, expired)) {
      retained.addAll(expired);
    }
    return retained;
  }

  private List<Removal> withinUndeleteDays(Catalog catalog) throws IOException {
    Store store = workspace.store();
    // a server may have opened the store before the setting was changed
    StoreSettings settings =
        store.damages().isEmpty() ? SettingsFiles.of(store).read() : store.settings();
    int days = settings.gc().undeleteDays();
    return days == 0 ? List.of() : removals(catalog, workspace.now().minus(Duration.ofDays(days)));
  }

  /** The versions that may have been removed after an instant, and have not been purged since. */
  public List<Version> removedAfter(Catalog catalog, Instant since) throws IOException {
    return removals(catalog, since).stream().map(Removal::version).toList();
  }

  private List<Removal> removals(Catalog catalog, Instant since) throws IOException {
    Map<VersionId, Version> recent = new HashMap<>();
    Map<VersionId, Version> older = new HashMap<>();
    List<Version> all = new ArrayList<>();
    catalog.eachVersion(all::add);
    ImagesById images = new ImagesById(catalog);
    for (Version version : all) {
      Instant removed = version.removedAt();
      Image image = removed == null ? null : images.get(version.id().imageId());
      if (removed != null && image != null && !ImagePermissions.isServiceImage(image.name())) {
        (removed.isAfter(since) ? recent : older).put(version.id(), version);
      }
    }
    List<Removal> retained = new ArrayList<>();
    RecordDates dates = new RecordDates(all, workspace.now());
    for (long number = catalog.lastRecord();
        number > 0 && !(recent.isEmpty() && older.isEmpty());
        number--) {
      VersionRecord entry = record(catalog, number);
      RecordAuthor author = entry.author();
      boolean isBackdated = author != null && dates.isBackdated(number, author.at());
      if (!isBackdated && (author == null || !author.at().isAfter(since))) {
        older.clear(); // all earlier records are at least as old, whatever their dates
      }
      purged(entry).forEach(recent::remove);
      purged(entry).forEach(older::remove);
      if (entry.change() instanceof CatalogChange.VersionRemoved removed) {
        Version datedEarlier = older.remove(removed.id());
        Version version =
            isBackdated && datedEarlier != null ? datedEarlier : recent.remove(removed.id());
        boolean isByRetention =
            entry.notes().contains(EXPIRED) || entry.notes().contains(GracePeriod.NOTE);
        if (version != null) {
          retained.add(new Removal(version, isByRetention));
        }
      }
    }
    return retained;
  }

  VersionRecord record(Catalog catalog, long number) throws IOException {
    byte[] kept = catalog.record(number);
    return VersionRecordCodec.decode(kept == null ? workspace.records().read(number) : kept);
  }

  /** Lets the next gc free removed versions of an image. */
  public void purge(String name, List<Integer> numbers) throws IOException {
    removable(workspace.intactCatalog(), name);
    for (var some : numbers.stream().gather(Gatherers.windowFixed(PURGES_PER_RECORD)).toList()) {
      HistoryChanges.commitRecord(
          workspace,
          catalog -> {
            long image = removable(catalog, name).id();
            for (int number : some) {
              Version version = number < 1 ? null : catalog.version(new VersionId(image, number));
              if (version == null || version.present()) {
                throw new LibraryException(
                    name
                        + "@"
                        + number
                        + " is not in the list of removed versions; run"
                        + " 'intarsia list --removed'");
              }
            }
            List<String> notes = some.stream().map(number -> PURGE + number).toList();
            CatalogChange nothing = new CatalogChange.ImageLabeled(image, List.of());
            return VersionRecord.of(nothing, notes);
          });
    }
  }

  private Image removable(Catalog catalog, String name) throws IOException {
    Image image = VersionFinder.known(workspace.permissions(), catalog, name);
    workspace.permissions().requireRemoval(image);
    return image;
  }

  /** The versions that a record purges. */
  static List<VersionId> purged(VersionRecord entry) {
    if (!(entry.change() instanceof CatalogChange.ImageLabeled labeled)) {
      return List.of();
    }
    return entry.notes().stream()
        .filter(note -> note.matches(PURGE + "[1-9][0-9]{0,9}"))
        .map(note ->
            new VersionId(labeled.imageId(), Long.parseLong(note.substring(PURGE.length()))))
        .toList();
  }
}
