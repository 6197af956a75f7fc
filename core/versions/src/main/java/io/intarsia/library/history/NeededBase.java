package io.intarsia.library.history;

import io.intarsia.bytes.text.NameList;
import java.util.ArrayList;
import java.util.List;

/**
 * A version without which the images derived from it cannot be rebased.
 *
 * @param version as {@code NAME@V}
 * @param images the derived images that the user may read, sorted by name
 * @param hasHiddenImages whether there are others
 */
public record NeededBase(String version, List<String> images, boolean hasHiddenImages) {
  /** The warning for the version's removal, which has either happened or is only planned. */
  public String warning(boolean isRemoved) {
    String advice =
        isRemoved
            ? "to get it back, run 'intarsia undelete %1$s' before gc frees it, and then 'intarsia protect %1$s'"
            : "rebase first, or keep it with 'intarsia protect %1$s'";
    return version + " is needed to rebase " + dependents() + "; " + advice.formatted(version);
  }

  /** The warning that retention keeps the version. */
  public String spared() {
    return "%s is kept because it is needed to rebase %s".formatted(version, dependents());
  }

  private String dependents() {
    NameList all = NameList.of(images, ", ");
    List<String> names =
        new ArrayList<>(
            all.fitsInMessage()
                ? images
                : List.of(
                    all.inMessage("see 'intarsia provenance " + images.getFirst() + " --json'")));
    if (hasHiddenImages) {
      names.add("an image that you cannot read");
    }
    String last = names.removeLast();
    return names.isEmpty() ? last : String.join(", ", names) + " and " + last;
  }
}
