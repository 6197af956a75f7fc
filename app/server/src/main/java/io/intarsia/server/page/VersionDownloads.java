package io.intarsia.server.page;

import io.intarsia.library.LocalServices;
import io.intarsia.library.publish.OriginalFile;
import io.intarsia.library.publish.PublishService.Publication;
import io.intarsia.library.publish.PublishService.Published;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.remote.download.WebAddress;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files of a version. {@code original} is the suffix of the kept file's name. */
public record VersionDownloads(
    StableFiles files, VersionDetails details, @Nullable String original, boolean isBox) {
  public static final String UNKNOWN_CHECKSUM = "CHECKSUM";

  /** Null if the version is unreadable, which must not break the pages around it. */
  static @Nullable VersionDownloads of(LocalServices library, ImageHeader head) throws IOException {
    try {
      return of(
          library.stableFiles(),
          library.show(new ImageReference(head.image().name(), head.version())));
    } catch (StoreException | ClusterException e) {
      return null;
    }
  }

  public static VersionDownloads of(StableFiles files, VersionDetails details) throws IOException {
    boolean isBox = files.box(details.summary().id()) != null;
    return new VersionDownloads(files, details, OriginalFile.suffix(files, details), isBox);
  }

  /**
   * The version as {@code publish} reports it. A later default version has no checksums yet, and
   * gets {@link #UNKNOWN_CHECKSUM} instead.
   *
   * @param name the image name, or the secret
   */
  public Published published(Publication publication, String name) throws IOException {
    List<String> sums = new ArrayList<>();
    for (int disk = 0; disk < details.disks().size(); disk++) {
      var digest = files.known(details.summary().id(), StableFiles.Kind.QCOW2, disk);
      sums.add(digest == null ? UNKNOWN_CHECKSUM : digest.sha256());
    }
    return new Published(
        publication, name, details.summary().version(), sums.getFirst(), isBox, original, sums);
  }

  /** A URL without its login and query, or null. Notes come from clients and are not trusted. */
  public static @Nullable String web(String location) {
    try {
      return WebAddress.parse(location).toString();
    } catch (IOException e) {
      return null;
    }
  }
}
