package io.intarsia.library.defaults;

import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The warnings for an image whose default version is not its newest. Every command that creates a
 * version prints them.
 */
public record DefaultVersion(Library library) {

  /**
   * Warns, before a version is modified, that the changes of a newer version will not be included.
   */
  public List<String> beforeWorkOn(ImageReference version) throws IOException {
    VersionSummary first = library.show(version).summary();
    VersionSummary newest = library.versions(first.image()).getLast();
    return first.version() == newest.version()
        ? List.of()
        : List.of(
            "starting from "
                + name(first)
                + (first.isDefault() ? " (the default version)" : "")
                + " instead of the newest version, "
                + name(newest));
  }

  /** Warns about images whose default is still an older version after new versions were created. */
  public List<String> after(Collection<ImageReference> created) {
    Map<String, Set<Integer>> numbers = new TreeMap<>();
    for (ImageReference each : created) {
      numbers
          .computeIfAbsent(each.name(), _ -> new HashSet<>())
          .add(Objects.requireNonNull(each.version()));
    }
    return numbers.entrySet().stream()
        .flatMap(each -> Stream.ofNullable(warning(each.getKey(), each.getValue())))
        .toList();
  }

  private @Nullable String warning(String image, Set<Integer> created) {
    Integer current = defaultNumber(image);
    int highest = Collections.max(created);
    if (current == null || current >= highest) {
      return null;
    }
    return versions(image).reversed().stream()
        .takeWhile(each -> !each.isDefault())
        .filter(each -> created.contains(each.version()))
        .findFirst()
        .map(newer ->
            "'%1$s' still refers to %1$s@%2$d, not to %3$s; run 'intarsia default %3$s' to release that version, or 'intarsia default %1$s newest' to also follow new versions"
                .formatted(image, current, name(newer)))
        .orElse(
            "%1$s@%2$d is older than %1$s@%3$d, so '%1$s' refers to %1$s@%3$d"
                .formatted(image, highest, current));
  }

  /** The warnings for versions that came from another store. */
  public List<String> afterTransfer(Collection<ImageReference> received) {
    List<String> notes = new ArrayList<>(after(received));
    received.stream()
        .collect(Collectors.groupingBy(ImageReference::name, TreeMap::new, Collectors.toSet()))
        .forEach((image, own) ->
            Stream.ofNullable(whyUncertain(versions(image), own)).forEach(notes::add));
    return notes;
  }

  /**
   * Warns if this store's default is a later version than the source's, as after a rollback there.
   */
  public Optional<String> afterPullOfDefault(String image, int received) {
    return Optional.ofNullable(defaultNumber(image))
        .filter(current -> current > received)
        .map(current ->
            "'%1$s' refers to %1$s@%2$d, although the source's default is %1$s@%3$d; to follow the source, run 'intarsia default %1$s@%3$d'"
                .formatted(image, current, received));
  }

  /** Warns if only implausible dates put the received versions after the previous newest one. */
  private static @Nullable String whyUncertain(
      List<VersionSummary> versions, Set<ImageReference> received) {
    List<VersionSummary> latest =
        versions.reversed().stream()
            .takeWhile(each -> received.contains(new ImageReference(each.image(), each.version())))
            .toList();
    List<VersionSummary> earlier = versions.subList(0, versions.size() - latest.size());
    if (latest.isEmpty()
        || earlier.isEmpty()
        || name(earlier.getLast()).equals(latest.getLast().derivedFrom())) {
      return null;
    }
    VersionSummary newest = versions.getLast();
    VersionSummary previous = earlier.getLast();
    boolean isPlausible =
        date(newest).isBefore(Instant.now().plus(BackupStatus.MAX_CLOCK_SKEW))
            && !date(newest).isBefore(date(previous))
            && earlier.stream().noneMatch(each -> date(each).isAfter(date(previous)));
    return isPlausible
        ? null
        : "%s (%s) is taken to be newer than %s (%s), but a clock may have been wrong; check both before you restore or remove versions"
            .formatted(name(newest), newest.created(), name(previous), previous.created());
  }

  private static Instant date(VersionSummary version) {
    return Instant.parse(version.created());
  }

  /** The warnings for a version created by a check-in. */
  public List<String> after(CheckInResult created) {
    return after(List.of(new ImageReference(created.image(), created.version())));
  }

  /**
   * The warnings for a committed live image, including whether its backing version was not the
   * default.
   */
  public List<String> afterCommit(CheckInResult created) {
    List<String> notes = new ArrayList<>(after(created));
    List<VersionSummary> versions = versions(created.image());
    List<VersionSummary> older =
        versions.stream().filter(each -> each.version() < created.version()).toList();
    VersionSummary chosen = defaultOf(older);
    String before = older.isEmpty() ? null : name(chosen == null ? older.getLast() : chosen);
    for (VersionSummary each : versions) {
      String base = each.derivedFrom();
      if (each.version() == created.version()
          && before != null
          && base != null
          && base.startsWith(created.image() + "@")
          && !base.equals(before)) {
        notes.addFirst(
            name(each) + " was derived from " + base + ", but the default version was " + before);
      }
    }
    return notes;
  }

  /**
   * Returns an empty list on failure: the new version exists, and warnings must not fail the
   * command.
   */
  private List<VersionSummary> versions(String image) {
    try {
      return library.versions(image);
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Avoids reading all versions, unless the image's summary is unavailable. */
  private @Nullable Integer defaultNumber(String image) {
    try {
      return library.image(image).defaultVersion();
    } catch (IOException e) {
      VersionSummary chosen = defaultOf(versions(image));
      return chosen == null ? null : chosen.version();
    }
  }

  private static @Nullable VersionSummary defaultOf(List<VersionSummary> versions) {
    return versions.stream().filter(VersionSummary::isDefault).findAny().orElse(null);
  }

  private static String name(VersionSummary version) {
    return version.image() + "@" + version.version();
  }
}
