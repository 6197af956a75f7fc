package io.intarsia.library.inspection;

import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.extract.ExtractPreview;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Variants of {@code Library}'s queries that suit thousands of images or millions of files. */
public interface Inspection {
  /** The readable versions of all images, or only the default ones, by image name and age. */
  @Remote(name = "all-versions", needs = Permission.READ)
  List<VersionSummary> allVersions(boolean defaultOnly) throws IOException;

  /** The names of the images in which a readable version has a note with this prefix, sorted. */
  @Remote(name = "images-with-note", needs = Permission.READ)
  List<String> imagesWithNote(String prefix) throws IOException;

  /**
   * A version's software. Language packages are left out, with a note, if they are not cached and
   * there are many files to search.
   */
  @Remote(name = "quick-software", needs = Permission.READ)
  InstalledSoftware softwareWithoutSearch(ImageReference version) throws IOException;

  /** The readable versions of an image that OpenStack sees; none if the store has no cloud. */
  @Remote(name = "cloud-versions", needs = Permission.READ)
  List<CloudVersion> cloudVersions(String image) throws IOException;

  /** Returns null unless the version is known not to find a device that it needs to boot. */
  @Remote(name = "unbootable", needs = Permission.READ)
  @Nullable UnbootableVersion unbootable(ImageReference version) throws IOException;

  /** Tells what an extraction of these paths will lack, and its size as an archive. */
  @Remote(name = "preview-extraction", needs = Permission.READ)
  ExtractPreview previewExtraction(List<PathReference> paths, Progress progress) throws IOException;

  /** Visits the differences of each set of kinds in turn, in the byte order of their paths. */
  @Remote(name = "differences", needs = Permission.READ)
  void differences(
      ImageReference a,
      ImageReference b,
      List<Set<FileDifference.Kind>> groups,
      FileDifference.Visitor visitor)
      throws IOException;

  /** The same for two subtrees, under the paths of the second. */
  @Remote(name = "differences-below", needs = Permission.READ)
  void differencesBelow(
      PathReference a,
      PathReference b,
      List<Set<FileDifference.Kind>> groups,
      FileDifference.Visitor visitor)
      throws IOException;
}
