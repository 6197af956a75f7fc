package io.intarsia.library.coverage;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports which parts of versions could not be read, so that listings, searches and comparisons do
 * not cover them. Swap, boot loaders and empty partitions are not reported.
 */
public interface Coverage {

  /** What was not examined in a version. */
  List<Unexamined> ofVersion(ImageReference version) throws IOException;

  /** The parts of a version that may affect the files at or below a path, which need not exist. */
  List<Unexamined> ofPath(PathReference path) throws IOException;

  /** What was not examined in the versions that a search covers; a null image means all images. */
  List<Unexamined> ofImages(@Nullable String image, boolean allVersions) throws IOException;

  /** The names of the places that have no listing, but the same bytes in both versions. */
  List<String> sameUnread(ImageReference a, ImageReference b) throws IOException;

  /** The package databases of those versions that could not be read completely. */
  List<Unexamined> ofPackages(@Nullable String image, boolean allVersions) throws IOException;
}
