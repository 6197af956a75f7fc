package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The order of an image's versions, which defines its newest version. That is the order of their
 * numbers, except where diverged copies of the image were merged: their dates decide then. See
 * docs/internals/formats/catalog.md.
 */
final class Chronology {

  private static final String PRESENT = "WHERE v.image_id = ? AND v.removed_millis IS NULL ";

  private final Database database;
  private final Map<VersionId, Version> byId = new HashMap<>();
  private final Map<Instant, Version> firstByDate = new HashMap<>();
  private final TreeMap<Long, Version> byRecord = new TreeMap<>();
  private final Map<VersionId, Instant> arrivals = new HashMap<>();

  private Chronology(Database database, List<Version> all) {
    this.database = database;
    for (Version each : all) {
      byId.put(each.id(), each);
      firstByDate.putIfAbsent(each.created(), each);
      byRecord.put(each.recordNumber(), each);
    }
  }

  /** All versions, including removed ones, oldest first. */
  static List<Version> all(Database database, long imageId) throws CatalogException {
    List<Version> byNumber =
        Versions.select(database, "WHERE v.image_id = ? ORDER BY v.number", imageId);
    return datesAscend(byNumber) ? byNumber : new Chronology(database, byNumber).sort(byNumber);
  }

  /** The present versions, oldest first. */
  static List<Version> present(Database database, long imageId) throws CatalogException {
    List<Version> byNumber = Versions.select(database, PRESENT + "ORDER BY v.number", imageId);
    return datesAscend(byNumber)
        ? byNumber
        : all(database, imageId).stream().filter(Version::present).toList();
  }

  /** Newest first. Reads the other versions only if numbers and dates disagree about these. */
  static List<Version> newest(Database database, long imageId, long limit) throws CatalogException {
    List<Version> byNumber =
        Versions.select(database, PRESENT + "ORDER BY v.number DESC LIMIT ?", imageId, limit);
    List<Long> byDate =
        database.list(
            rows -> rows.integer(1),
            "SELECT v.number FROM version v "
                + PRESENT
                + "ORDER BY v.created_millis DESC, v.number DESC LIMIT ?",
            imageId,
            limit);
    return byNumber.stream().map(each -> each.id().number()).toList().equals(byDate)
        ? byNumber
        : present(database, imageId).reversed().stream().limit(limit).toList();
  }

  private static boolean datesAscend(List<Version> versions) {
    return IntStream.range(1, versions.size())
        .noneMatch(i -> versions.get(i).created().isBefore(versions.get(i - 1).created()));
  }

  private List<Version> sort(List<Version> byNumber) throws CatalogException {
    List<Version> sorted = new ArrayList<>();
    for (Version each : byNumber) {
      int index = sorted.size();
      while (index > 0 && precedes(each, sorted.get(index - 1))) {
        index--;
      }
      sorted.add(index, each);
    }
    return sorted;
  }

  /** Whether a version is older than one with a lower number. */
  private boolean precedes(Version version, Version lower) throws CatalogException {
    Instant date = version.created();
    if (!date.isBefore(lower.created()) || lower.id().equals(version.derivedFrom())) {
      return false;
    }
    // Whatever its date says, the other version existed when it arrived, and at each later arrival.
    if (!date.isBefore(arrival(lower))) {
      return false;
    }
    if (lower.recordNumber() < version.recordNumber()) {
      Version next = Objects.requireNonNull(byRecord.higherEntry(lower.recordNumber())).getValue();
      if (!date.isBefore(arrival(next)) || !date.isBefore(arrival(version))) {
        return false;
      }
    }
    // Two received versions may be one sender's history, with a clock that was set back.
    return lower.wasCheckedInAt(arrival(lower)) || hasPlausibleDate(version);
  }

  /** Whether it is dated after its parent, or is a version that was removed and has come back. */
  private boolean hasPlausibleDate(Version version) {
    Version parent = byId.get(version.derivedFrom());
    Version first = firstByDate.getOrDefault(version.created(), version);
    return (parent != null && parent.created().isBefore(version.created()))
        || (!first.id().equals(version.id())
            && Arrays.equals(first.manifest(), version.manifest()));
  }

  /** The time of its record, by this store's clock. */
  private Instant arrival(Version version) throws CatalogException {
    Instant time = arrivals.get(version.id());
    if (time == null) {
      RecordAuthor author = Authors.find(database, version.recordNumber());
      time = author == null ? version.created() : author.at();
      arrivals.put(version.id(), time);
    }
    return time;
  }
}
