package io.intarsia.maintain.patch;

import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.scan.VersionScan;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The existing operations that {@code patch} connects. Each new version is a candidate. An
 * exception means that the operation could not be done, and says nothing against the version.
 */
public interface PatchOperations {
  /** The image's latest download, or null if it has none from a source that the user trusts. */
  @Nullable ImageReference lastDownload(String image) throws IOException;

  /** Stores the source of the {@link #lastDownload} again if it has changed. */
  void refresh(String image) throws IOException;

  boolean isDownload(ImageReference version) throws IOException;

  /**
   * @param conflicts the files and packages that could not be merged
   */
  record Rebased(ImageReference version, List<String> conflicts) {}

  /**
   * @param oldBase null for the version of the base from which the image is derived
   */
  Rebased rebase(ImageReference version, @Nullable ImageReference oldBase, ImageReference newBase)
      throws IOException;

  /** {@code NAME VERSION} for each installed package. */
  Set<String> packages(ImageReference version) throws IOException;

  /** Why the packages of a version cannot be upgraded. */
  Optional<String> unsupported(ImageReference version) throws IOException;

  /**
   * @param changes {@code NAME VERSION} or {@code NAME removed} for each package
   * @param version null if there were no changes, or if they were declined
   */
  record Upgraded(List<String> changes, @Nullable ImageReference version) {}

  /**
   * @param proceeds decides whether to make the changes, if there are any
   */
  Upgraded upgrade(ImageReference version, IoFunction<List<String>, Boolean> proceeds)
      throws IOException;

  VersionScan scan(ImageReference version) throws IOException;

  /**
   * @param test a shell command to run in the guest, or null
   */
  VersionStatus.Boot boot(ImageReference version, @Nullable String test) throws IOException;

  /** The text of an error for the user, without passwords. */
  String message(IOException error);
}
