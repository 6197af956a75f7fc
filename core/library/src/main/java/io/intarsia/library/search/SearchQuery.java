package io.intarsia.library.search;

import org.jspecify.annotations.Nullable;

/**
 * What to look for; what is not null must all hold.
 *
 * @param glob matched against the last component of the path, or against the whole path when it
 *     holds a slash
 * @param sha256 of the content, hexadecimal in lower case
 * @param image only versions of this image, or null
 * @param allVersions whether to look at every version or only at default versions
 * @param ignoreCase whether the glob's letters also match those of the other case
 * @param conditions on other attributes
 * @param text words that the file has, all of them
 */
public record SearchQuery(
    byte @Nullable [] glob,
    @Nullable String sha256,
    @Nullable String image,
    boolean allVersions,
    boolean ignoreCase,
    FileConditions conditions,
    @Nullable String text) {

  /** Looks for names and contents. */
  public SearchQuery(
      byte @Nullable [] glob,
      @Nullable String sha256,
      @Nullable String image,
      boolean allVersions,
      boolean ignoreCase) {
    this(glob, sha256, image, allVersions, ignoreCase, FileConditions.NONE, null);
  }

  /** Looks for names as they are. */
  public SearchQuery(
      byte @Nullable [] glob,
      @Nullable String sha256,
      @Nullable String image,
      boolean allVersions) {
    this(glob, sha256, image, allVersions, false);
  }
}
