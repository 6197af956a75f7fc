package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.library.record.Dropped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;

/**
 * Collects the ranges that may be stored as zeros: swap space, disposable files and free blocks.
 * Free blocks qualify only if the file system was read without problems and its allocation map is
 * consistent with the files found. Ranges shared with another file are kept, and so are regions
 * whose {@link Ownership} is in doubt, or that a {@link Hibernation} image depends on.
 */
final class Drops {
  static final String FREE_SPACE = "free space";
  private static final String NOT_PLAIN = "it is not stored as plain disk blocks";
  private static final String SHARED = "it shares blocks with another file";

  /** Their logs are never replayed, and are in use whenever the guest runs. */
  private static final Set<String> WITHOUT_REPLAY = Set.of("ntfs", "btrfs");

  private final ByteSource disk;
  private final List<RegionPlan> regions;

  /** The regions as they were read, without the reasons that this class adds. */
  private final List<RegionPlan> found;

  private final Ownership ownership;
  private final DiskContents contents;
  private final OwnedRanges owned;
  private final HiddenRanges hidden;
  private final Hibernation hibernation = new Hibernation();
  private final List<Dropped> dropped = new ArrayList<>();
  private final List<String> refusals = new ArrayList<>();

  /** Hides ranges, or throws with the reason why it cannot. */
  @FunctionalInterface
  private interface Hiding {
    void hide() throws IOException;
  }

  /** The {@code regions} receive the reason why any data cannot be dropped. */
  Drops(
      ByteSource disk,
      List<RegionPlan> regions,
      DiskContents contents,
      OwnedRanges owned,
      HiddenRanges hidden) {
    this.disk = disk;
    this.regions = regions;
    this.found = List.copyOf(regions);
    this.ownership = new Ownership(disk, found);
    this.contents = contents;
    this.owned = owned;
    this.hidden = hidden;
  }

  List<Dropped> dropped() {
    return dropped;
  }

  /** Why data was kept. */
  List<String> refusals() {
    return refusals;
  }

  /** Drops the wanted junk. Call it first, since it finds the hibernation images that remain. */
  void junk(RegionReader reader, Set<Junk> wanted) throws IOException {
    for (int i = 0; i < found.size(); i++) {
      hibernationImages(i, reader, wanted.contains(Junk.HIBERNATION));
    }
    for (int i = 0; i < found.size(); i++) {
      SwapSpace swap = reader.swapSpace(found.get(i).region());
      if (swap != null && swap.kind() == Junk.SWAP && wanted.contains(Junk.SWAP)) {
        swapSpace(i, swap);
      }
      for (SpecialFiles.JunkFile file : reader.junkOf(found.get(i).region())) {
        if (file.kind() != Junk.HIBERNATION && wanted.contains(file.kind())) {
          file(i, file);
        }
      }
    }
  }

  private void hibernationImages(int number, RegionReader reader, boolean drop) throws IOException {
    DiskRegion region = found.get(number).region();
    SwapSpace swap = reader.swapSpace(region);
    if ("swsuspend".equals(found.get(number).signature())
        && !(drop && swap != null && swapSpace(number, swap))) {
      hibernation.addSwapArea(region);
    }
    for (SpecialFiles.JunkFile file : reader.junkOf(region)) {
      if (file.kind() == Junk.HIBERNATION && !(drop && file(number, file))) {
        hibernation.addFile(file);
      }
    }
  }

  /** Drops what the file systems' allocation maps call free. */
  void freeSpace() throws IOException {
    NavigableSet<Long> bootCode = BootCode.find(disk, found);
    for (int i = 0; i < found.size(); i++) {
      DiskRegion region = found.get(i).region();
      RegionPlan.FilePlan files = found.get(i).files();
      VolumeMap map = region.map();
      if (files != null && map != null) {
        FreeRanges free = new FreeRanges(region, map, owned, hidden, bootCode);
        drop(i, FREE_SPACE, region.name(), () -> files.fileSystem().freeSpace(free));
      }
    }
  }

  /** Drops all pages of a swap area except the first. Data after its last page is kept. */
  private boolean swapSpace(int number, SwapSpace swap) throws IOException {
    DiskRegion region = found.get(number).region();
    VolumeMap map = region.map();
    if (map == null) {
      return false;
    }
    return drop(
        number,
        swap.kind().label(),
        region.name(),
        () ->
            map.visit(
                swap.pageBytes(),
                swap.end(region.name()) - swap.pageBytes(),
                (_, at, length) -> hidden.add(at, at + length)));
  }

  private boolean file(int number, SpecialFiles.JunkFile file) throws IOException {
    return drop(number, file.kind().label(), file.where(), () -> hide(file));
  }

  private void hide(SpecialFiles.JunkFile file) throws IOException {
    if (contents.isIndirect(file.content())) {
      throw new UnsupportedException(file.where(), NOT_PLAIN);
    }
    if (owned.hasOverlap(file.content()) || contents.sharing().includes(file.content())) {
      throw new MalformedException(file.where(), SHARED);
    }
    FileSystem fs = file.fileSystem();
    fs.requireDroppable(file.inode());
    if (fs.hasUnappliedChanges() && !WITHOUT_REPLAY.contains(fs.type())) {
      throw new UnsupportedException(file.where(), "the file system's log was not replayed");
    }
    SwapSpace swap = file.swap();
    long start = swap == null ? 0 : swap.pageBytes();
    long end = swap == null ? Long.MAX_VALUE : swap.end(file.where());
    VolumeMap.PlaceVisitor hide =
        (offset, at, length) -> {
          long from = Math.clamp(start - offset, 0, length);
          long to = Math.clamp(end - offset, 0, length);
          if (from < to) {
            hidden.add(at + from, at + to);
          }
        };
    contents.visitClaims(file.content(), hide);
    fs.extents(
        file.inode(),
        extent -> {
          if (extent.kind() == Extent.Kind.ZERO && extent.diskOffset() >= 0) {
            visitUnwritten(file, extent, hide);
          }
        });
  }

  /** Swapping bypasses the file system, so the extents of a preallocated file stay unwritten. */
  private void visitUnwritten(
      SpecialFiles.JunkFile file, Extent extent, VolumeMap.PlaceVisitor visitor)
      throws IOException {
    VolumeMap map = Objects.requireNonNull(file.region().map());
    if (!Ranges.fits(extent.diskOffset(), extent.length(), map.size())) {
      throw new MalformedException(file.where(), "an extent lies outside the partition");
    }
    map.visit(
        extent.diskOffset(),
        extent.length(),
        (from, at, length) -> {
          int next = owned.firstEndingAfter(at);
          if (next < owned.size() && owned.disk(next) < at + length) {
            throw new MalformedException(file.where(), SHARED);
          }
          visitor.place(extent.fileOffset() + from - extent.diskOffset(), at, length);
        });
  }

  /** Everything is dropped through this method. Returns false if the data was kept. */
  private boolean drop(int number, String what, String where, Hiding hiding) throws IOException {
    int before = hidden.size();
    try {
      requireSafe(found.get(number), where);
      if (!what.equals(Junk.HIBERNATION.label())) {
        hibernation.requireUnused(found.get(number));
      }
      hiding.hide();
      long bytes = hidden.dataBytes(disk, before);
      if (bytes > 0) {
        dropped.add(new Dropped(what, where, bytes));
      }
      return true;
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      hidden.truncate(before);
      refusals.add(what + " kept: " + e.getMessage());
      regions.set(number, regions.get(number).withProblem(refusals.getLast()));
      return false;
    }
  }

  private void requireSafe(RegionPlan plan, String where) throws IOException {
    VolumeMap map = plan.region().map();
    if (map == null) {
      throw new UnsupportedException(where, NOT_PLAIN);
    }
    ownership.require(plan, map);
    if (plan.problem() != null) {
      throw new MalformedException(
          plan.region().name(), "parts of the file system could not be read");
    }
  }
}
