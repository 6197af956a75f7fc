package io.intarsia.library.view;

import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.PlaceEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A partition, a volume, or a file that contains a file system, in a stored image.
 *
 * @param name as used in paths: {@code p1}, {@code d1/p2}, {@code vg/lv}, {@code
 *     p1/live/filesystem.squashfs}
 * @param kind partition, volume or file
 * @param disk the number of the disk on which it begins, starting at 0
 * @param offset its offset on that disk; null if it is fragmented or inside a file
 * @param length in bytes
 * @param type the partition type, the volume's segment type (such as {@code linear}), or {@code
 *     file}
 * @param segments the segments of a volume
 * @param signature the type according to its signature or reader, or null
 * @param problem why it could not be read completely, or null
 * @param fileSystem its indexed file system, or null
 */
public record StoredPlace(
    String name,
    Kind kind,
    int disk,
    @Nullable Long offset,
    long length,
    String type,
    @Nullable String uuid,
    @Nullable String label,
    List<PlaceEntry.Segment> segments,
    @Nullable String signature,
    @Nullable String problem,
    @Nullable FileSystemManifest fileSystem) {

  /** Whether it is an LVM snapshot, which has the UUID and label of its origin. */
  public boolean isSnapshot() {
    return type.startsWith("thin-snapshot") || type.startsWith("snapshot");
  }

  /** What a place is. */
  public enum Kind {
    PARTITION,
    VOLUME,
    FILE
  }
}
