package io.intarsia.library.coverage;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports which parts of versions could not be read, so that listings, searches and comparisons do
 * not cover them. Swap, boot loaders and empty partitions are not reported.
 */
public interface Coverage {

  /** What was not examined in a version. */
  @Remote(name = "coverage-version", needs = Permission.READ)
  List<Unexamined> ofVersion(ImageReference version) throws IOException;

  /** The parts of a version that may affect the files at or below a path, which need not exist. */
  @Remote(name = "coverage-path", needs = Permission.READ)
  List<Unexamined> ofPath(PathReference path) throws IOException;

  /** What was not examined in the versions that a search covers; a null image means all images. */
  @Remote(name = "coverage-images", needs = Permission.READ)
  List<Unexamined> ofImages(@Nullable String image, boolean allVersions) throws IOException;

  /** The names of the places that have no listing, but the same bytes in both versions. */
  @Remote(name = "coverage-same-unread", needs = Permission.READ)
  List<String> sameUnread(ImageReference a, ImageReference b) throws IOException;

  /** The package databases of those versions that could not be read completely. */
  @Remote(name = "coverage-packages", needs = Permission.READ)
  List<Unexamined> ofPackages(@Nullable String image, boolean allVersions) throws IOException;
}
