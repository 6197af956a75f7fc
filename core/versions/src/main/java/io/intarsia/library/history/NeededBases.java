package io.intarsia.library.history;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.rights.ImagePermissions;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the versions that {@code rebase} needs. For the default and the newest version of an image,
 * that is the nearest present ancestor in another image.
 */
public final class NeededBases {
  private final ImagePermissions permissions;
  private final Catalog catalog;
  private final ImagesById images;

  /**
   * A descendant still to visit.
   *
   * @param imageId the image of the present versions on the way to it; 0 if there are none
   */
  private record Step(VersionId version, long imageId) {}

  public NeededBases(ImagePermissions permissions, Catalog catalog) {
    this.permissions = permissions;
    this.catalog = catalog;
    this.images = new ImagesById(catalog);
  }

  /** Those of an image's versions that are needed. Must be called before any of them is removed. */
  public List<NeededBase> among(Image base, List<Integer> numbers) throws IOException {
    List<NeededBase> needed = new ArrayList<>();
    for (int number : numbers) {
      Set<String> names = new TreeSet<>();
      boolean hasHidden = false;
      for (Image image : dependents(new VersionId(base.id(), number))) {
        if (permissions.maySee(image)) {
          names.add(image.name());
        } else {
          hasHidden = true;
        }
      }
      if (hasHidden || !names.isEmpty()) {
        needed.add(new NeededBase(base.name() + "@" + number, List.copyOf(names), hasHidden));
      }
    }
    return needed;
  }

  private List<Image> dependents(VersionId base) throws IOException {
    List<Image> found = new ArrayList<>();
    Deque<Step> steps = new ArrayDeque<>(List.of(new Step(base, 0)));
    while (!steps.isEmpty()) {
      Step step = steps.pop();
      for (Version child : catalog.children(step.version())) {
        Image image = images.get(child.id().imageId());
        // The name of the live directory's private image starts with a dot.
        if (image == null || !child.present() || image.name().startsWith(".")) {
          steps.push(new Step(child.id(), step.imageId()));
        } else if (image.id() != base.imageId()
            && (step.imageId() == 0 || step.imageId() == image.id())) {
          steps.push(new Step(child.id(), image.id()));
          if (isCurrent(image, child.id().number())) {
            found.add(image);
          }
        }
      }
    }
    return found;
  }

  private static boolean isCurrent(Image image, long number) {
    return Objects.equals(image.defaultVersion(), number)
        || Objects.equals(image.newestVersion(), number);
  }
}
