package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.partition.VolumeMap;
import java.io.IOException;
import java.util.NavigableSet;

/** Hides the free ranges of one file system, mapping them to disk offsets. */
final class FreeRanges implements FileSystem.RangeVisitor {
  private final DiskRegion region;
  private final VolumeMap map;
  private final OwnedRanges owned;
  private final HiddenRanges hidden;
  private final NavigableSet<Long> bootCode;
  private long end;

  FreeRanges(
      DiskRegion region,
      VolumeMap map,
      OwnedRanges owned,
      HiddenRanges hidden,
      NavigableSet<Long> bootCode) {
    this.region = region;
    this.map = map;
    this.owned = owned;
    this.hidden = hidden;
    this.bootCode = bootCode;
  }

  @Override
  public void range(long offset, long length) throws IOException {
    if (!Ranges.fits(offset, length, region.length()) || offset < end) {
      throw new MalformedException(region.name(), "its free space ranges are invalid");
    }
    end = offset + length;
    map.visit(offset, length, (_, disk, bytes) -> hide(disk, bytes));
  }

  private void hide(long disk, long bytes) throws MalformedException {
    int next = owned.firstEndingAfter(disk);
    if (next < owned.size() && owned.disk(next) < disk + bytes) {
      throw new MalformedException(region.name(), "its allocation map marks used blocks as free");
    }
    if (!bootCode.subSet(disk, disk + bytes).isEmpty()) {
      throw new MalformedException(region.name(), "GRUB boots from a block that is marked free");
    }
    hidden.add(disk, disk + bytes);
  }
}
