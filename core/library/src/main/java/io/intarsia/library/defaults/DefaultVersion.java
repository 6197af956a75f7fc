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
 * What people should know of an image whose bare name does not mean its newest version. Every
 * command that makes a version says it, in the sentences that are here.
 *
 * @param library that has the image
 */
public record DefaultVersion(Library library) {

  /** Before work on a version: that there is a newer one, whose changes are left out. */
  public List<String> beforeWorkOn(ImageReference version) throws IOException {
    VersionSummary first = library.show(version).summary();
    VersionSummary newest = library.versions(first.image()).getLast();
    return first.version() == newest.version()
        ? List.of()
        : List.of(
            "starting from "
                + name(first)
                + (first.isDefault() ? ", the default version" : "")
                + ", instead of the newest version, "
                + name(newest));
  }

  /** After versions were made: of which images the bare name still means an older one. */
  public List<String> after(Collection<ImageReference> made) {
    Map<String, Integer> newest = new TreeMap<>();
    for (ImageReference each : made) {
      newest.merge(each.name(), Objects.requireNonNull(each.version()), Math::max);
    }
    List<String> notes = new ArrayList<>();
    newest.forEach((image, number) -> {
      VersionSummary meant = defaultOf(versions(image));
      if (meant != null && meant.version() < number) {
        notes.add(
            ("'%s' still refers to %s, not to %s@%d; run 'intarsia default %s newest' to make the"
                    + " newest version the default")
                .formatted(image, name(meant), image, number, image));
      }
    });
    return notes;
  }

  /** The same of a version that a check-in made. */
  public List<String> after(CheckInResult made) {
    return after(List.of(new ImageReference(made.image(), made.version())));
  }

  /**
   * The same of a version that a live image became: also that this stood on another version than
   * the default one.
   */
  public List<String> afterCommit(CheckInResult made) {
    List<String> notes = new ArrayList<>(after(made));
    List<VersionSummary> versions = versions(made.image());
    List<VersionSummary> older =
        versions.stream().filter(each -> each.version() < made.version()).toList();
    VersionSummary chosen = defaultOf(older);
    String before = older.isEmpty() ? null : name(chosen == null ? older.getLast() : chosen);
    for (VersionSummary each : versions) {
      String base = each.derivedFrom();
      if (each.version() == made.version()
          && before != null
          && base != null
          && base.startsWith(made.image() + "@")
          && !base.equals(before)) {
        notes.addFirst(
            name(each) + " was derived from " + base + ", but the default version was " + before);
      }
    }
    return notes;
  }

  /** None where they cannot be had: the new version is there, whatever is said of it. */
  private List<VersionSummary> versions(String image) {
    try {
      return library.versions(image);
    } catch (IOException e) {
      return List.of();
    }
  }

  private static @Nullable VersionSummary defaultOf(List<VersionSummary> versions) {
    return versions.stream().filter(VersionSummary::isDefault).findAny().orElse(null);
  }

  private static String name(VersionSummary version) {
    return version.image() + "@" + version.version();
  }
}
