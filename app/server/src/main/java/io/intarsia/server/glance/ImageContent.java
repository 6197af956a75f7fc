package io.intarsia.server.glance;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.formats.image.DiskImages;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares data with the format that its image names. A host opens the data as what it is told, or
 * as what QEMU takes it for. So a disk whose guest wrote the head of a qcow2 image to it, with the
 * name of a file of the host, must not get there.
 */
final class ImageContent {
  private static final String RAW = "raw";

  /** Formats whose files are the bytes of a disk, or no disk. */
  private static final Set<String> PLAIN = Set.of(RAW, "iso", "ami", "ari", "aki");

  /** Containers that hosts unpack first. */
  private static final Set<String> PACKED = Set.of("ova", "ovf", "docker", "compressed");

  private ImageContent() {}

  /** Whether the data is stored as it is, whatever it looks like. */
  static boolean isPlain(GlanceImage image) {
    return RAW.equals(format(image)) && !isPacked(image);
  }

  private static boolean isPacked(GlanceImage image) {
    Object container = image.properties().get("container_format");
    return container != null && PACKED.contains(container);
  }

  private static String format(GlanceImage image) {
    @Nullable Object format = image.properties().get("disk_format");
    return format == null || PLAIN.contains(format) ? RAW : format.toString();
  }

  /**
   * Checks data on its way in, and on its way out again: older releases took more.
   *
   * @throws GlanceException if it has another format than the image
   * @throws BackingNotAllowedException if it names files
   */
  static void require(ByteSource data, GlanceImage image) throws IOException {
    String found = ContainerSignatures.recognise(data);
    String named = isPacked(image) ? RAW : format(image);
    if (!found.equals(named)) {
      throw GlanceException.malformed(
          "the data is "
              + (found.equals(RAW)
                  ? "not in " + named + " format"
                  : "in " + found + " format, not " + named)
              + ": set disk_format to the actual format");
    }
    if (!found.equals(RAW)) {
      ByteSource unclosed = data.slice(found, 0, data.size());
      DiskImages.open(unclosed, found, BackingFiles.none(data.description())).close();
    }
  }
}
