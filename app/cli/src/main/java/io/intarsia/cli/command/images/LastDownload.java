package io.intarsia.cli.command.images;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.download.Origin;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest version of an image that came from a URL.
 *
 * @param isNewest whether no other version follows it
 */
public record LastDownload(VersionDetails details, Origin origin, boolean isNewest) {
  /** Mirrors that do not preserve modification times differ by their synchronization delay. */
  private static final Duration MIRROR_DELAY = Duration.ofHours(6);

  private static final int MAX_COMPARED_VERSIONS = 20;

  /** Returns null if no version of the image came from a URL. */
  public static @Nullable LastDownload of(LibraryServices library, String image)
      throws IOException {
    LocalServices local = library.local();
    if (local != null && Origin.of(local.notes(image)) == null) {
      return null;
    }
    List<VersionSummary> versions = library.versions(image);
    for (VersionSummary version : versions.reversed()) {
      VersionDetails details = library.show(new ImageReference(image, version.version()));
      Origin origin = Origin.of(details.notes());
      if (origin != null) {
        return new LastDownload(details, origin, version.equals(versions.getLast()));
      }
    }
    return null;
  }

  public VersionSummary version() {
    return details.summary();
  }

  public ImageReference reference() {
    return new ImageReference(version().image(), version().version());
  }

  /**
   * Whether a new download is a release that preceded this one. Without modification times, a
   * return to an earlier file counts as deliberate unless it came from a mirror.
   */
  boolean isNewerThan(Origin other, boolean isFromMirror, LibraryServices library)
      throws IOException {
    // Older releases recorded times in the future too.
    boolean isPlausible = origin.modified() <= Instant.now().plus(MIRROR_DELAY).getEpochSecond();
    boolean hasTimes = isPlausible && origin.modified() != 0 && other.modified() != 0;
    long ageSeconds = hasTimes ? origin.modified() - other.modified() : 0;
    return ageSeconds > MIRROR_DELAY.toSeconds()
        || ((hasTimes ? ageSeconds > 0 : isFromMirror) && wasStoredEarlier(other, library));
  }

  private boolean wasStoredEarlier(Origin other, LibraryServices library) throws IOException {
    List<VersionSummary> earlier =
        library.versions(version().image()).reversed().stream()
            .dropWhile(each -> each.version() != version().version())
            .skip(1)
            .filter(each -> each.lost() == 0)
            .limit(MAX_COMPARED_VERSIONS)
            .toList();
    for (VersionSummary each : earlier) {
      Origin stored =
          Origin.of(library.show(new ImageReference(each.image(), each.version())).notes());
      if (stored != null && stored.checksum().equals(other.checksum())) {
        return true;
      }
    }
    return false;
  }
}
