package io.intarsia.maintain.patch;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells whether a user's rebase brings back what {@code patch} keeps out after a rollback. */
public final class RollbackCheck {
  private final Rollbacks rollbacks;
  private final boolean isBaseExcluded;
  private final ImageReference base;

  /** Reads the rollbacks of the image and its ancestors. {@code base} must have a number. */
  public RollbackCheck(Library library, String image, ImageReference base) throws IOException {
    this.base = base;
    rollbacks = new Rollbacks(version -> packages(library, version));
    for (String ancestor : new Family(library).ancestors(image).reversed()) {
      rollbacks.add(history(library, ancestor));
    }
    ImageHistory own = history(library, image);
    rollbacks.add(own);
    isBaseExcluded = rollbacks.excludes(own, base);
  }

  private static ImageHistory history(Library library, String image) throws IOException {
    return new ImageHistory(library, library.show(new ImageReference(image, null)).summary());
  }

  /** {@code NAME VERSION} for each installed package. */
  public static Set<String> packages(Library library, ImageReference version) throws IOException {
    return library.software(version).packages().stream()
        .map(each -> each.name() + " " + each.version())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The withdrawn packages in the result, or the base if the rollback was of its files. */
  public List<String> undoneBy(ImageReference result) throws IOException {
    return isBaseExcluded ? List.of(base.toString()) : rollbacks.in(result);
  }

  /** The same for a dry run, which would install these packages, each as {@code NAME VERSION}. */
  public List<String> undoneBy(List<String> planned) {
    return isBaseExcluded
        ? List.of(base.toString())
        : planned.stream().filter(rollbacks::covers).toList();
  }
}
