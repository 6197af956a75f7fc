package io.intarsia.server.alert;

import io.intarsia.library.history.OutdatedImage;
import java.util.List;

/** Explains an outdated image in alerts, on its page and in the feed. */
public final class OutdatedText {
  private OutdatedText() {}

  /** What is wrong, as the rest of a sentence that starts with the image's name. */
  public static String problem(OutdatedImage image) {
    String start = "is derived from " + image.base();
    String withdrawn =
        image.withdrawn() == null
            ? ""
            : " It contains " + image.withdrawn() + ", which was withdrawn.";
    if (image.hasHiddenParent()) {
      return start
          + " through an image that you cannot read, and is outdated. Ask for permission to read that image, and rebase onto it."
          + withdrawn;
    }
    if (image.base().equals(image.withdrawn())) {
      return start
          + ", which was withdrawn in favor of "
          + image.newest()
          + ". Go back to an earlier version, or rebase when there is a fix.";
    }
    return start
        + (image.waitsFor() == null
            ? ", but " + image.newest() + " is newer."
            : ", and waits for " + image.waitsFor() + ", whose own base is outdated.")
        + withdrawn;
  }

  /** The path segments of the page with details. */
  static List<String> page(OutdatedImage image) {
    if (image.hasHiddenParent()) {
      return List.of("images", image.image());
    }
    String[] base = image.base().split("@", 2);
    String[] newest = image.newest().split("@", 2);
    return image.waitsFor() == null
        ? List.of("compare", base[0], base[1], newest[0], newest[1])
        : List.of("images", base[0]);
  }
}
