package io.intarsia.library.defaults;

import io.intarsia.library.Library;
import io.intarsia.library.history.Ancestor;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The warnings for a new version that replaces its predecessor's contents instead of continuing
 * them. The predecessor is the version that the image's name referred to before.
 */
public final class ReplacementWarnings {
  private final Library library;
  private final VersionSummary created;
  private final VersionSummary previous;
  private final List<Ancestor> ancestors;

  private ReplacementWarnings(Library library, VersionSummary created, VersionSummary previous)
      throws IOException {
    this.library = library;
    this.created = created;
    this.previous = previous;
    this.ancestors = library.ancestors(reference(created));
  }

  /** Produces a warning, or null if there is nothing to warn about. */
  @FunctionalInterface
  public interface Check {
    @Nullable String run(ReplacementWarnings replacement) throws IOException;
  }

  /**
   * Checks a new version. There is no warning for the first version of an image, and a failure
   * becomes one, because the command that created the version has already succeeded.
   */
  public static List<String> warnings(Library library, String image, int number, Check check) {
    try {
      VersionSummary previous = null;
      for (VersionSummary each : library.versions(image)) {
        if (each.version() == number && previous != null) {
          String warning = check.run(new ReplacementWarnings(library, each, previous));
          return warning == null ? List.of() : List.of(warning);
        }
        previous = previous != null && previous.isDefault() ? previous : each;
      }
      return List.of();
    } catch (IOException e) {
      return List.of(
          "cannot tell what %s@%d replaces: %s".formatted(image, number, e.getMessage()));
    }
  }

  public ImageReference previous() {
    return reference(previous);
  }

  /** Warns if the version comes from another image, and so lacks this image's own changes. */
  public @Nullable String ofOtherImage() throws IOException {
    if (ancestors.stream().anyMatch(this::isPrevious)
        || (!ancestors.isEmpty() && ancestors.getFirst().image().equals(created.image()))) {
      return null;
    }
    List<String> images = ancestors.stream().map(Ancestor::image).toList();
    boolean isRelated =
        images.contains(created.image())
            || library.ancestors(reference(previous)).stream()
                .anyMatch(each -> images.contains(each.image()));
    return isRelated
        ? "%s starts again from %s, and does not include the changes in %s%s"
            .formatted(reference(created), ancestors.getFirst(), reference(previous), wayBack())
        : unrelated();
  }

  /** The warning for a version that has nothing in common with its predecessor. */
  public String unrelated() {
    return "the image '%s' already existed, and %s is unrelated to %s%s"
        .formatted(created.image(), reference(created), reference(previous), wayBack());
  }

  /** The warning for a download that follows a version with changes. */
  public String freshDownload() {
    return "%s is a fresh download, and does not include the changes in %s%s"
        .formatted(reference(created), reference(previous), wayBack());
  }

  /**
   * Warns if the commit of a live image has become the default of an image that it descends from.
   */
  public @Nullable String ofClone(String live) {
    return created.isDefault()
            && ancestors.stream().anyMatch(each -> each.image().equals(created.image()))
        ? ("'%s' was cloned from '%s' and is now its default version, %s, so new clones will start"
                + " with its changes%s; to keep a VM apart, commit it under a new image name")
            .formatted(live, created.image(), reference(created), wayBack())
        : null;
  }

  /** The end of a warning; empty if the default version has not changed. */
  public String wayBack() {
    return created.isDefault()
        ? "; to go back, run 'intarsia default " + reference(previous) + "'"
        : "";
  }

  private boolean isPrevious(Ancestor ancestor) {
    return ancestor.image().equals(previous.image()) && ancestor.version() == previous.version();
  }

  private static ImageReference reference(VersionSummary version) {
    return new ImageReference(version.image(), version.version());
  }
}
