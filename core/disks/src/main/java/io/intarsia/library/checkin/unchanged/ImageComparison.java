package io.intarsia.library.checkin.unchanged;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import io.intarsia.library.checkin.plan.Copies;
import io.intarsia.library.checkin.plan.FullListing.Reason;
import io.intarsia.library.checkin.plan.NestedListings;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.checkin.plan.RemappedRanges;
import io.intarsia.library.checkin.plan.ReuseFinder;
import io.intarsia.library.checkin.plan.UnchangedFiles;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compares the file systems of an incrementally checked-in image with those of its base. This is
 * only an optimization: in any unusual case, the files are listed again, and the reason is
 * recorded.
 */
public final class ImageComparison {
  private final ObjectSource objects;
  private final BaseLayout base;
  private final FailedListings failed;
  private final ByteSource stored;
  private final RangeList changed;
  private final RangeCollector remapped = new RangeCollector();

  /** The previous ranges of changed files. */
  private final RangeCollector old = new RangeCollector();

  private final Map<String, Reason> reasons = new HashMap<>();

  /** Whether a squashfs file that the base had no room for may now be listed. */
  private boolean mayHaveNestedRoom;

  private record Reuse(@Nullable UnchangedFiles files, NestedListings nested) {
    static final Reuse NONE = new Reuse(null, NestedListings.NONE);
  }

  /** Both {@code stored} and {@code changed} use the address space of the new image. */
  public ImageComparison(
      ObjectSource objects,
      BaseLayout base,
      FailedListings failed,
      ByteSource stored,
      RangeList changed) {
    this.objects = objects;
    this.base = base;
    this.failed = failed;
    this.stored = stored;
    this.changed = changed;
  }

  /** Finds the files of the surveyed regions that need not be listed again. */
  public ReuseFinder.Unchanged compare(List<RegionPlan> regions, Copies copies) throws IOException {
    List<@Nullable UnchangedFiles> files = new ArrayList<>();
    List<NestedListings> nested = new ArrayList<>();
    RangeCollector unchangedAreas = new RangeCollector();
    for (RegionPlan region : regions) {
      VolumeMap map = region.region().map();
      Reuse reuse = Reuse.NONE;
      if (region.files() != null && map != null) {
        BaseLayout.Located before = base.find(region.region(), map);
        if (before == null) {
          reasons.put(region.region().name(), base.hasBase(map) ? Reason.NEW : Reason.FULL_READ);
        } else {
          reuse = reuse(region, map, before);
        }
        if (before != null && reuse.files != null) {
          before.map().addAreasTo(unchangedAreas);
        } else {
          map.addAreasTo(remapped);
        }
      }
      files.add(reuse.files);
      nested.add(reuse.nested);
    }
    old.add(base.fileSystemAreas().without(unchangedAreas.list()));
    RangeList vacated = copies.including(old.list());
    remapped.add(changed);
    remapped.add(vacated);
    return new ReuseFinder.Unchanged(
        files, nested, new RemappedRanges(base.segments(remapped.list()), vacated), changed);
  }

  /** Why regions must be listed in full, by name; complete after {@link #compare}. */
  public Map<String, Reason> reasons() {
    return reasons;
  }

  private Reuse reuse(RegionPlan region, VolumeMap map, BaseLayout.Located before)
      throws IOException {
    String name = region.region().name();
    FileSystemComparison comparison =
        new FileSystemComparison(
            objects,
            region,
            before.indexed(),
            VolumeSource.open(stored, String.valueOf(region.signature()), before.map()),
            changedIn(map, before.map()));
    try {
      if (mayHaveNestedRoom) {
        throw new NotComparableException(Reason.LIMIT);
      }
      FileSystemComparison.Result result = comparison.compare(failed, base.isNestedFull());
      if (result.changes() != null) {
        FileSystemPair pair = comparison.pair();
        result
            .changes()
            .changed(inode -> {
              addExtents(pair.now(), inode, map, remapped);
              addExtents(pair.before(), inode, before.map(), old);
            });
      }
      return new Reuse(result.files(), result.nested());
    } catch (NotComparableException e) {
      reasons.put(name, e.reason());
    } catch (MalformedException | UnsupportedException | OutOfRangeException | StoreException e) {
      DebugLog.ignored("cannot compare a guest file system", e);
      reasons.put(name, reason(e));
    }
    mayHaveNestedRoom |= base.isNestedFull() && !before.indexed().nested().isEmpty();
    return new Reuse(null, comparison.nestedOnly());
  }

  private static Reason reason(IOException failure) {
    return switch (failure) {
      case StoreException _ -> Reason.BASE_UNREADABLE;
      case UnsupportedException _ -> Reason.UNSUPPORTED;
      default -> Reason.INCONSISTENT;
    };
  }

  /** The ranges of a partition or volume that have changed or moved, as offsets in it. */
  private RangeList changedIn(VolumeMap map, VolumeMap oldMap) throws IOException {
    RangeCollector inside = new RangeCollector();
    if (!map.segments().equals(oldMap.segments())) {
      inside.add(map.differences(oldMap));
    }
    for (VolumeMap.Segment segment : map.segments()) {
      int stripes = segment.areas().size();
      long unit = stripes == 1 ? segment.length() : segment.stripeBytes();
      for (int stripe = 0; stripe < stripes; stripe++) {
        long area = segment.areas().get(stripe);
        long first = segment.start() + stripe * unit;
        changed.visit(
            area,
            area + segment.areaBytes(),
            (from, to) -> {
              for (long pos = from - area; pos < to - area; ) {
                long length = Math.min(to - area - pos, unit - pos % unit);
                long offset = first + pos / unit * unit * stripes + pos % unit;
                inside.add(offset, offset + length);
                pos += length;
              }
            });
      }
    }
    return inside.list();
  }

  /** Adds the disk ranges of a regular file. */
  private static void addExtents(FileSystem fs, long number, VolumeMap map, RangeCollector ranges)
      throws IOException {
    try {
      Inode inode = fs.inode(number);
      if (inode.type() == FileType.FILE) {
        fs.extents(
            inode,
            extent -> {
              if (extent.kind() == Extent.Kind.PLAIN
                  && Ranges.fits(extent.diskOffset(), extent.length(), map.size())) {
                map.visit(
                    extent.diskOffset(),
                    extent.length(),
                    (_, at, length) -> ranges.add(at, at + length));
              }
            });
      }
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      // The inode does not exist in this version, or its extents were never readable.
    }
  }
}
