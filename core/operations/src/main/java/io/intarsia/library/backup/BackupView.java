package io.intarsia.library.backup;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.backup.BackupCheck.Kind;
import io.intarsia.library.backup.BackupCheck.Outcome;
import io.intarsia.library.backup.BackupEntry.Made;
import io.intarsia.library.backup.BackupStatus.GoodBackup;
import io.intarsia.library.damage.DamageMarks;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.CatalogSnapshot;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Entries as a user sees them now, after images were renamed, removed, damaged or transferred. */
record BackupView(ImagePermissions permissions, ImagesById images) {
  BackupView(ImagePermissions permissions, Catalog catalog) {
    this(permissions, new ImagesById(catalog));
  }

  /** The image whose permissions apply to an entry. A missing image belongs to the reporter. */
  Image image(BackupEntry entry) throws IOException {
    Image image = entry.imageId() == 0 ? null : images.get(entry.imageId());
    return image != null
        ? image
        : new Image(
            0,
            entry.image(),
            entry.reporter(),
            entry.tried(),
            null,
            false,
            0,
            null,
            ImageDetails.NONE);
  }

  boolean maySee(BackupEntry entry) throws IOException {
    return permissions.maySee(image(entry));
  }

  boolean mayReplace(BackupEntry entry) throws IOException {
    Image image = image(entry);
    return permissions.mayAdd(image.name(), image.owner(), image.details());
  }

  /** Takes the details that have the entry's UUID. */
  BackupStatus status(
      BackupEntry entry,
      List<BackupDetails> details,
      List<BackupGaps> allGaps,
      List<StoredCheck> checks,
      OffsiteCopies copies,
      MissingListings listings,
      DamageMarks marks,
      Catalog catalog,
      Instant now)
      throws IOException {
    List<String> warnings = new ArrayList<>();
    details.stream()
        .filter(each -> each.isLatestOf(entry))
        .forEach(each -> warnings.addAll(each.warnings()));
    Map<Kind, BackupCheck> latest = new EnumMap<>(Kind.class);
    checks.stream()
        .filter(each -> each.belongsTo(entry))
        .forEach(each -> latest.put(each.check().kind(), each.check()));
    GoodBackup good = null;
    String consistency = null;
    List<MissingListing> missing = List.of();
    List<Gap> gaps = new ArrayList<>();
    allGaps.stream()
        .filter(each -> each.version() == null && each.belongsTo(entry))
        .forEach(each -> gaps.addAll(each.gaps()));
    List<Made> made = ReceivedBackups.addedTo(entry, catalog);
    for (int i = 0; i < made.size() && good == null; i++) {
      VersionId id = made.get(i).version();
      Image image = imageIfGood(id, marks, catalog);
      if (image != null) {
        // A received backup may be older than reported ones that have been removed.
        int end = entry.made().contains(made.get(i)) ? made.size() : i + 1;
        Instant time = time(made.subList(i, end), now, warnings);
        good = new GoodBackup(image.name(), (int) id.number(), time);
        missing = listings.of(Objects.requireNonNull(catalog.version(id)));
        missing.forEach(each -> warnings.add(each.warning(image.name() + "@" + id.number())));
        allGaps.stream()
            .filter(each -> id.equals(each.version()) && each.belongsTo(entry))
            .forEach(each -> gaps.addAll(each.gaps()));
        for (BackupDetails each : details) {
          consistency = id.equals(each.version()) ? each.consistency() : consistency;
        }
      } else if (marks.lost(id) > 0 && isPresent(catalog, id)) { // any read may have found it
        int number = (int) id.number();
        var known = new BackupCheck(Kind.VERIFIED, number, now, Outcome.FAILED, "damaged", null);
        latest.merge(Kind.VERIFIED, known, (old, _) -> old.isFailureSince(number) ? old : known);
      }
    }
    BackupCheck offsite = copies.newest(entry.imageId(), made, latest.remove(Kind.OFFSITE));
    if (offsite != null) {
      latest.put(Kind.OFFSITE, offsite);
    }
    BackupCheck offsiteVerified = latest.remove(Kind.OFFSITE_VERIFIED);
    return new BackupStatus(
        entry.vm(),
        entry.uuid(),
        entry.host(),
        image(entry).name(),
        entry.tried(),
        entry.failed(),
        good,
        entry.error(),
        warnings,
        consistency,
        now,
        List.copyOf(latest.values()),
        offsiteVerified,
        missing,
        gaps.stream().distinct().toList());
  }

  /** Adds what an older release left: its last error, and its backups even if they are removed. */
  List<BackupRun> runs(BackupEntry entry, List<BackupRun> recorded, CatalogSnapshot snapshot) {
    List<BackupRun> runs = new ArrayList<>(recorded);
    List<Integer> known = recorded.stream().map(BackupRun::version).toList();
    for (Version each : snapshot.versions(entry.imageId())) {
      int number = (int) each.id().number();
      // A failed backup removes its version at once.
      boolean wasKept =
          each.removedAt() == null || each.removedAt().isAfter(each.created().plusSeconds(3600));
      if (wasKept
          && !known.contains(number)
          && BackupDescription.isBackupOf(entry.vm(), each.message())) {
        runs.add(new BackupRun(each.created(), number, null, List.of(), null, 0, 0));
      }
    }
    var error = entry.error();
    if (error != null && recorded.stream().noneMatch(run -> run.time().equals(error.time()))) {
      runs.add(new BackupRun(error.time(), 0, error.text(), List.of(), null, 0, 0));
    }
    return runs;
  }

  private @Nullable Image imageIfGood(VersionId id, DamageMarks marks, Catalog catalog)
      throws IOException {
    if (!isPresent(catalog, id) || marks.versions().containsKey(id)) {
      return null;
    }
    Image image = images.get(id.imageId());
    return image != null && permissions.maySee(image) ? image : null;
  }

  static boolean isPresent(Catalog catalog, VersionId id) throws IOException {
    Version version = catalog.version(id);
    return version != null && version.present();
  }

  /** The time of the first backup in a list. It cannot be older than those that preceded it. */
  static Instant time(List<Made> made, Instant now, List<String> warnings) {
    Instant recorded = made.getFirst().time();
    if (recorded.isAfter(now.plus(BackupStatus.MAX_CLOCK_SKEW))) {
      warnings.add("the last good backup is dated in the future; check the clock");
      return recorded;
    }
    Instant time = recorded;
    for (Made earlier : made) {
      if (earlier.time().isAfter(time) && !earlier.time().isAfter(now)) {
        time = earlier.time();
      }
    }
    if (time.isAfter(recorded.plus(BackupStatus.MAX_CLOCK_SKEW))) {
      warnings.add(
          "the clock was set back between backups; the time shown is that of an earlier backup");
    }
    return time;
  }
}
