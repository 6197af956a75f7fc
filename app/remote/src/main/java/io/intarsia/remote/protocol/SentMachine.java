package io.intarsia.remote.protocol;

import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.manifest.BlockMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client says of a machine. It then offers one file ({@link HeldFiles}), which the server
 * reads as it needs it. That file has, one after the other:
 *
 * <ol>
 *   <li>the bytes of each attachment;
 *   <li>of each disk the ranges that changed, then those that may have data. A range is its start
 *       and its end, each of 8 bytes in big-endian order;
 *   <li>of each disk the bytes that lie in both kinds of ranges.
 * </ol>
 *
 * @param base see {@link GivenMachine}
 */
record SentMachine(List<Disk> disks, List<File> files, @Nullable String base) {
  static final String MESSAGE = "machine";

  /** Most ranges of all disks together, of each kind. */
  static final int MAX_RANGES = 1 << 19;

  static final int RANGE_BYTES = 2 * Long.BYTES;

  /**
   * A disk.
   *
   * @param baseDisk null where it has no changes; its one changed range is all of it then
   */
  record Disk(
      String description,
      long size,
      int sectorBytes,
      @Nullable Integer baseDisk,
      int changedRanges,
      int dataRanges) {}

  /** An attachment. */
  record File(String name, int size) {}

  /** What travels of a disk. */
  static RangeList sent(RangeList changed, RangeList data) {
    return changed.without(changed.without(data));
  }

  /** Returns where the other side can hold all this in memory. */
  void requireBounds() throws MalformedMessageException {
    if (disks.size() > GivenMachine.MAX_DISKS
        || files.size() > GivenMachine.MAX_FILES
        || files.stream().anyMatch(file -> file.size < 0 || file.size > Attachment.MAX_BYTES)
        || disks.stream().anyMatch(disk -> disk.size < 0 || disk.size > BlockMap.MAX_DISK_BYTES)
        || disks.stream().anyMatch(disk -> disk.changedRanges < 0 || disk.dataRanges < 0)
        || disks.stream().mapToLong(Disk::changedRanges).sum() > MAX_RANGES
        || disks.stream().mapToLong(Disk::dataRanges).sum() > MAX_RANGES) {
      throw new MalformedMessageException(
          "the machine exceeds the limits on the number or size of disks, files or ranges");
    }
  }
}
