package io.intarsia.server.search;

import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.SearchHit;
import io.intarsia.packages.InstalledPackage;
import java.util.List;

/**
 * What a search found of one kind.
 *
 * @param best the best hits, the very best first
 * @param total how many hits there are
 * @param note what was not searched and why, or ""
 * @param isSearched false if the note is all that there is to say
 */
public record Answer(List<? extends Hit> best, int total, String note, boolean isSearched) {
  static Answer of(List<? extends Hit> all, int most) {
    return new Answer(
        List.copyOf(all.subList(0, Math.min(most, all.size()))), all.size(), "", true);
  }

  static Answer impossible(String why) {
    return new Answer(List.of(), 0, why, false);
  }

  /** A row of an answer. */
  public sealed interface Hit {}

  /** An image. */
  public record ImageHit(ImageSummary image) implements Hit {}

  /** A version with a SHA-256. */
  public record VersionHit(ImageReference version) implements Hit {}

  /**
   * A path.
   *
   * @param first the file in the first version that has it
   * @param versions how many versions have it
   */
  public record FileHit(SearchHit first, int versions) implements Hit {
    /** Names this row in an address, where it leads to all these versions. */
    public String key() {
      return WantedFiles.key(first.file().path());
    }
  }

  /**
   * A package in one of its versions.
   *
   * @param first the first version of an image that has it
   * @param versions how many versions of images have it
   */
  public record PackageHit(InstalledPackage each, ImageReference first, int versions)
      implements Hit {
    /** Names this row in an address, where it leads to all these versions. */
    public String key() {
      return WantedPackages.key(each);
    }
  }
}
