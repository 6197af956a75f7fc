package io.intarsia.library.defaults;

import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
    Map<String, Integer> newest = new TreeMap<>();
    for (ImageReference each : created) {
      newest.merge(each.name(), Objects.requireNonNull(each.version()), Math::max);
    }
    List<String> notes = new ArrayList<>();
    newest.forEach((image, number) -> {
      Integer current = defaultNumber(image);
      if (current != null && current < number) {
        notes.add(
            ("'%s' still refers to %s, not to %s@%d; run 'intarsia default %s newest' to make the"
                    + " newest version the default")
                .formatted(image, image + "@" + current, image, number, image));
      }
    });
    return notes;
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
