package io.intarsia.formats.image;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Opens the image in a file that another image named. */
@FunctionalInterface
public interface BackingOpener {

  /** Takes ownership of the file on success. A null format is detected from the content. */
  DiskImage open(BackingFiles.Backing backing, @Nullable String format) throws IOException;

  /** Like {@link #open}, but closes the file on failure. */
  default DiskImage openOrClose(BackingFiles.Backing backing, @Nullable String format)
      throws IOException {
    try {
      return open(backing, format);
    } catch (IOException | RuntimeException e) {
      backing.source().close();
      throw e;
    }
  }
}
