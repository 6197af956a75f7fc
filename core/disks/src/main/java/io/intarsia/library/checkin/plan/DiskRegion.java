package io.intarsia.library.checkin.plan;

import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.library.manifest.PlaceEntry;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A range of an image that may contain a file system. Manifests and the API call it a place. */
public sealed interface DiskRegion {
  /** Its name in paths and in {@code show}. */
  String name();

  /** The disk on which it begins, from 0. */
  int disk();

  /** In bytes. */
  long length();

  /** Its ranges in the address space of all disks; null if they are unknown. */
  @Nullable VolumeMap map();

  /** A partition such as {@code d1/p2}, whose disk is at {@code diskStart} in the address space. */
  record OfPartition(int disk, long diskStart, Partition partition) implements DiskRegion {
    @Override
    public String name() {
      return diskPrefix(disk) + partition.name();
    }

    @Override
    public long length() {
      return partition.length();
    }

    @Override
    public VolumeMap map() {
      return VolumeMap.of(diskStart + partition.offset(), partition.length());
    }
  }

  /**
   * A volume, such as {@code group/volume} or {@code md/0}, or a partition inside another region.
   */
  record OfVolume(int disk, Volume volume) implements DiskRegion {
    @Override
    public String name() {
      return volume.name();
    }

    @Override
    public long length() {
      return volume.length();
    }

    @Override
    public @Nullable VolumeMap map() {
      return volume.map();
    }

    /**
     * Whether the manifest lists its segments. A thin volume's are many, and change all the time.
     */
    public boolean isMapStored() {
      VolumeMap map = volume.map();
      return map != null
          && !volume.mappings().contains(Volume.Mapping.THIN)
          && map.segments().size() <= PlaceEntry.MAX_SEGMENTS
          && map.segments().stream()
              .allMatch(
                  each -> !each.areas().isEmpty() && each.areas().size() <= PlaceEntry.MAX_AREAS);
    }
  }

  /** A file system in a file, such as {@code p1/live/filesystem.squashfs}; the path is absolute. */
  record OfFile(DiskRegion around, byte[] path, long length) implements DiskRegion {
    @Override
    public String name() {
      return around.name() + new String(path, StandardCharsets.UTF_8);
    }

    @Override
    public int disk() {
      return around.disk();
    }

    @Override
    public @Nullable VolumeMap map() {
      return null;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof OfFile that && name().equals(that.name());
    }

    @Override
    public int hashCode() {
      return name().hashCode();
    }
  }

  /** The name prefix of a region on this disk; the first disk is implied. */
  static String diskPrefix(int disk) {
    return disk == 0 ? "" : "d" + disk + "/";
  }
}
