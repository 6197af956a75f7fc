package io.intarsia.library.overview;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.VersionLists;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Whether an image is current, as far as the user may know.
 *
 * @param status that of its default version
 * @param newer its newest version, if that is not the default
 */
public record ImageStatus(
    ImageSummary image,
    boolean isBackup,
    VersionStatus status,
    VersionStatus.@Nullable Entry newer,
    @Nullable OutdatedImage outdated) {

  /**
   * @param image as the user sees it, so its default and newest versions are readable
   */
  static ImageStatus of(
      VersionLists lists,
      Image image,
      Map<VersionId, VersionStatus> recorded,
      @Nullable OutdatedImage outdated)
      throws IOException {
    long number = Objects.requireNonNull(image.defaultVersion());
    Version current =
        Objects.requireNonNull(lists.catalog().version(new VersionId(image.id(), number)));
    VersionId newest = new VersionId(image.id(), Objects.requireNonNull(image.newestVersion()));
    return new ImageStatus(
        lists.imageSummary(image, current),
        BackupDescription.isBackup(current.message()),
        recorded.getOrDefault(current.id(), VersionStatus.NONE),
        newest.number() == number
            ? null
            : new VersionStatus.Entry(newest, recorded.getOrDefault(newest, VersionStatus.NONE)),
        outdated);
  }

  /** The status of {@link #newer}; empty if there is no such version. */
  public VersionStatus newerStatus() {
    return newer == null ? VersionStatus.NONE : newer.status();
  }
}
