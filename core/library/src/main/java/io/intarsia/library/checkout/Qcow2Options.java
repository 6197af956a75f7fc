package io.intarsia.library.checkout;

import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.reference.ImageReference;
import org.jspecify.annotations.Nullable;

/**
 * How a qcow2 image is to be written beside the plain way.
 *
 * @param backing the version whose disk the image is to stand on, or null for an image of its own
 * @param backingFile the name that the image stores for that disk; null unless there is one
 * @param fine whether an image that stands on another one has clusters of 4 KiB, where it is not
 *     compressed: it then holds little more than what differs, but guests write to it slowly
 */
public record Qcow2Options(
    Qcow2StreamWriter.Compression compression,
    @Nullable ImageReference backing,
    Qcow2StreamWriter.@Nullable Backing backingFile,
    boolean fine) {

  /** An image that a guest may write to. */
  public Qcow2Options(
      Qcow2StreamWriter.Compression compression,
      @Nullable ImageReference backing,
      Qcow2StreamWriter.@Nullable Backing backingFile) {
    this(compression, backing, backingFile, false);
  }
}
