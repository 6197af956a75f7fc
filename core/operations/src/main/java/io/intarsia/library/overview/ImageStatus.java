package io.intarsia.library.overview;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.Lineage;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.workspace.VersionFinder;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of an image, as far as the user may know. Pages, feeds, alerts and metrics all take it
 * from here.
 *
 * @param status that of its default version
 * @param newer its newest version, if that is not the default
 * @param attempt the latest attempt of {@code patch}, if it has left the default version with a
 *     problem and the user may see it
 * @param fallback the release to go back to, if the default version's own base was withdrawn
 * @param awaited the number of a user's candidate for which {@code patch} waits
 */
public record ImageStatus(
    ImageSummary image,
    boolean isBackup,
    VersionStatus status,
    @Nullable VersionSummary newer,
    @Nullable OutdatedImage outdated,
    @Nullable PatchAttempt attempt,
    @Nullable ImageReference fallback,
    @Nullable Integer awaited) {

  private static final VersionStatus.Fixable NOTHING = new VersionStatus.Fixable(0, 0, 0, 0, 0);

  /**
   * @param image as the user sees it, so its default and newest versions are readable
   */
  static ImageStatus of(
      VersionLists lists,
      Image image,
      Map<VersionId, VersionStatus> recorded,
      @Nullable OutdatedImage outdated)
      throws IOException {
    Version current = version(lists, image, image.defaultVersion());
    VersionStatus status = recorded.getOrDefault(current.id(), VersionStatus.NONE);
    boolean showsAttempt =
        !status.problem().isEmpty() && lists.readable().permissions().isWriter(image);
    return new ImageStatus(
        lists.imageSummary(image, current),
        BackupDescription.isBackup(current.message()),
        status,
        Objects.equals(image.newestVersion(), image.defaultVersion())
            ? null
            : lists.summary(image, version(lists, image, image.newestVersion())),
        outdated,
        showsAttempt
            ? lists.catalog().attempts(image.id(), 1).stream().findFirst().orElse(null)
            : null,
        outdated != null && outdated.base().equals(outdated.withdrawn())
            ? fallback(lists, image, outdated)
            : null,
        awaited(lists, image, current));
  }

  private static @Nullable Integer awaited(VersionLists lists, Image image, Version current)
      throws IOException {
    if (image.chosenDefault() == null || !lists.readable().permissions().isWriter(image)) {
      return null;
    }
    for (PatchAttempt latest : lists.catalog().attempts(image.id(), 1)) {
      Integer number = latest.result() == PatchAttempt.Result.CANDIDATE ? latest.to() : null;
      Version version =
          number == null ? null : lists.catalog().version(new VersionId(image.id(), number));
      HoldReason held =
          version == null || !version.present() ? null : lists.states().holdReason(version);
      if (held != null && held.awaitsApproval(current.id().number())) {
        return number;
      }
    }
    return null;
  }

  private static Version version(VersionLists lists, Image image, @Nullable Long number)
      throws IOException {
    VersionId id = new VersionId(image.id(), Objects.requireNonNull(number));
    return Objects.requireNonNull(lists.catalog().version(id));
  }

  /** The newest earlier release whose base is not newer than the base's default version. */
  private static @Nullable ImageReference fallback(
      VersionLists lists, Image image, OutdatedImage outdated) throws IOException {
    ImageReference base = ImageReference.parse(outdated.newest());
    int limit = Objects.requireNonNull(base.version());
    for (Version version : lists.readable().of(image, false).reversed()) {
      if (version.id().number() < outdated.version()
          && lists.states().status(image, version).state() == ReleaseState.RELEASED
          && Lineage.of(lists.readable(), new VersionFinder.Found(image, version)).stream()
              .noneMatch(each -> each.image().equals(base.name()) && each.version() > limit)) {
        return new ImageReference(image.name(), (int) version.id().number());
      }
    }
    return null;
  }

  /** The vulnerabilities of the default version that have a fix. */
  public VersionStatus.Fixable fixable() {
    VersionStatus.Scan scan = status.scan();
    return scan == null ? NOTHING : scan.fixable();
  }

  /** The status of {@link #newer}; empty if there is no such version. */
  public VersionStatus newerStatus() {
    return newer == null ? VersionStatus.NONE : newer.status();
  }
}
