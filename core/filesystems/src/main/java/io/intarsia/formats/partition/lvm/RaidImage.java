package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a raid1 volume, with the state from its dm-raid superblock.
 *
 * @param events the superblock's update count; -1 if the kernel has not written one yet
 * @param failed a bit for each position that this image knows to have failed
 * @param isComplete false while it is being rebuilt
 */
record RaidImage(
    int position, VolumeLayouts.Layout data, long events, long failed, boolean isComplete) {
  static final int MAX_IMAGES = 64;

  private static final long MAGIC = 0x64526D44L;
  private static final int FEATURES = 4;
  private static final int EVENTS = 16;
  private static final int FAILED_DEVICES = 24;
  private static final int RECOVERY_OFFSET = 32;
  private static final int LEVEL = 48;
  private static final int DATA_OFFSET = 96;
  private static final int FEATURE_DATA_OFFSET = 1;

  static RaidImage read(
      int position, ByteSource metadata, VolumeLayouts.Layout data, boolean rebuilds)
      throws IOException {
    if (metadata.size() < LvmLayout.SECTOR) {
      throw new MalformedException("LVM", "a RAID metadata volume is too small");
    }
    byte[] block = metadata.read(0, LvmLayout.SECTOR);
    if (LittleEndian.u32(block, 0) != MAGIC) {
      // A new volume is filled from its first image.
      return new RaidImage(position, data, -1, 0, position == 0 && !rebuilds);
    }
    long features = LittleEndian.u32(block, FEATURES);
    if (LittleEndian.u32(block, LEVEL) != 1
        || features > FEATURE_DATA_OFFSET
        || (features == FEATURE_DATA_OFFSET && LittleEndian.i64(block, DATA_OFFSET) != 0)) {
      throw new UnsupportedException("LVM", "the RAID layout is not supported");
    }
    return new RaidImage(
        position,
        data,
        LittleEndian.i64(block, EVENTS) & Long.MAX_VALUE,
        LittleEndian.i64(block, FAILED_DEVICES),
        !rebuilds && LittleEndian.i64(block, RECOVERY_OFFSET) == -1);
  }

  /** The first complete and current image, from which the kernel would resynchronize; or null. */
  static @Nullable RaidImage choose(List<RaidImage> images) {
    boolean isNew = images.stream().allMatch(each -> each.events < 0);
    return images.stream()
        .filter(each -> each.isComplete && (isNew || each.events >= 0) && !each.isStale(images))
        .findFirst()
        .orElse(null);
  }

  /** Whether it missed writes. Superblocks are updated one by one, so one may lag by an event. */
  boolean isStale(List<RaidImage> images) {
    RaidImage newest =
        images.stream().max(Comparator.comparingLong(RaidImage::events)).orElse(this);
    return isComplete
        && events >= 0
        && (events < newest.events - 1 || (newest.failed >>> position & 1) != 0);
  }
}
