package io.intarsia.server.glance;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.AccessRight;
import io.intarsia.library.LocalServices;
import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.cloud.GlanceImage.Mark;
import io.intarsia.library.openstack.CloudChanges;
import io.intarsia.library.openstack.CloudImages;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.stable.StableFiles;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The images of the Image API, and their data. Thread-safe. */
final class ImageCatalogue implements AutoCloseable {
  private final LocalServices library;
  private final CloudImages images;
  private final ImageHashes hashes;

  /**
   * @param library with administrator permissions
   */
  ImageCatalogue(LocalServices library) throws IOException {
    this.library = library;
    this.images = library.cloudImages();
    this.hashes = new ImageHashes(images, this::open);
  }

  CloudChanges changesBy(Principal user) {
    return images.changesBy(user.name());
  }

  ImageHashes hashes() {
    return hashes;
  }

  /** All images that a user can read. */
  List<FoundImage> all(Principal user) throws IOException {
    return images.all().stream()
        .map(FoundImage::new)
        .filter(image -> image.allows(user, AccessRight.READ))
        .toList();
  }

  /**
   * Finds an image.
   *
   * @throws GlanceException if it does not exist or the user cannot read it
   */
  FoundImage get(Principal user, String id) throws IOException {
    return find(user, id)
        .orElseThrow(() -> GlanceException.missing("no image found with ID " + id));
  }

  Optional<FoundImage> find(Principal user, String id) throws IOException {
    return images
        .find(ImageProperty.canonicalId(id))
        .map(FoundImage::new)
        .filter(image -> image.allows(user, AccessRight.READ));
  }

  /** Opens an image's bytes, without checking permissions. */
  ByteSource open(FoundImage found) throws IOException {
    String version = found.versionId();
    GlanceImage.Data data = Objects.requireNonNull(found.image().data());
    if (data == GlanceImage.Data.FILE) {
      return library.stableFiles().open(version, StableFiles.Kind.ORIGINAL, 0);
    }
    int disks = library.show(found.version()).disks().size();
    if (disks > 1) {
      throw GlanceException.conflict(
          "%s has %d disks and cannot be downloaded as one file: use 'intarsia checkout'"
              .formatted(found.version(), disks));
    }
    StableFiles exact = library.stableFiles();
    StableFiles files = data.isZeroed() ? exact.zeroing(found.requireData(), false) : exact;
    return files.open(version, data.isRaw() ? StableFiles.Kind.RAW : StableFiles.Kind.QCOW2, 0);
  }

  /** Makes retention spare the image's version. */
  void markDownloaded(FoundImage found) throws IOException {
    if (!found.image().has(Mark.USED)) {
      images.amend(found.image().id(), image -> image.withMark(Mark.USED, true));
    }
  }

  @Override
  public void close() {
    hashes.close();
  }
}
