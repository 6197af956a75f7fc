package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.partition.VolumeMap;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Converts a file's extents into claims on the disks, using the map of the partition or volume. If
 * there is no such map, the file is read through its file system.
 */
final class ExtentClaims {
  private final String type;
  private final @Nullable VolumeMap map;
  private final long regionLength;
  private final ClaimedRanges claims;
  private final PlanMemory memory;
  private final int content;
  private boolean indirect;
  private long bytes;
  private long fileEnd;

  ExtentClaims(String type, @Nullable VolumeMap map, long regionLength, PlanState state) {
    this.type = type;
    this.map = map;
    this.regionLength = regionLength;
    this.claims = state.claims();
    this.memory = state.memory();
    this.content = state.contents().count();
  }

  /** Whether any of the file's data is not stored as plain disk blocks. */
  boolean isIndirect() {
    return indirect;
  }

  /** The size of the file, excluding holes. */
  long bytes() {
    return bytes;
  }

  void add(Extent extent) throws IOException {
    if (extent.fileOffset() < fileEnd) {
      throw new MalformedException(type, "a file's extents overlap");
    }
    fileEnd = extent.fileOffset() + extent.length();
    switch (extent.kind()) {
      case ZERO -> {}
      case ELSEWHERE -> {
        indirect = true;
        bytes += extent.length();
      }
      case PLAIN -> {
        if (!Ranges.fits(extent.diskOffset(), extent.length(), regionLength)) {
          throw new MalformedException(type, "a file's extent lies outside the partition");
        }
        bytes += extent.length();
        claim(extent);
      }
    }
  }

  private void claim(Extent extent) throws IOException {
    if (map == null) {
      indirect = true;
      return;
    }
    map.visit(
        extent.diskOffset(),
        extent.length(),
        (from, disk, length) -> {
          memory.require(type);
          long fileOffset = extent.fileOffset() + (from - extent.diskOffset());
          claims.add(content, fileOffset, disk, length);
        });
  }
}
