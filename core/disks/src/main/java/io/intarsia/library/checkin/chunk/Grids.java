package io.intarsia.library.checkin.chunk;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.library.checkin.plan.Copies;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.RegionPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The chunk boundaries of the skeleton. Each grid has a spacing of one chunk and starts at the
 * beginning of a partition or volume, because file systems align their blocks to it. No zone spans
 * two disks.
 */
final class Grids {
  /** A range with its grid. */
  record Zone(long from, long to, Run.Grid grid) {}

  private List<Zone> zones = new ArrayList<>();
  private int current;

  Grids(ImagePlan plan, int chunkSize) {
    List<Zone> understood = new ArrayList<>();
    List<Zone> others = new ArrayList<>();
    for (RegionPlan region : plan.regions()) {
      addAreas(region.region().map(), chunkSize, region.files() != null ? understood : others);
    }
    overlay(understood);
    overlay(others);
    List<Zone> disks = new ArrayList<>();
    for (ImagePlan.Disk disk : plan.disks()) {
      disks.add(new Zone(disk.start(), disk.end(), new Run.Grid(disk.start(), chunkSize)));
    }
    overlay(disks);
    List<Zone> own = zones;
    zones = new ArrayList<>();
    overlay(ofCopies(plan.copies(), own));
    overlay(own);
  }

  /** A mirror's copy gets the grids of its original, so that both yield the same chunks. */
  private static List<Zone> ofCopies(Copies copies, List<Zone> zones) {
    List<Zone> shifted = new ArrayList<>();
    for (Copies.Run run : copies.runs()) {
      long shift = run.copy() - run.original();
      long end = run.original() + run.length();
      int first = BinarySearch.first(0, zones.size(), i -> zones.get(i).to() > run.original());
      for (int i = first; i < zones.size() && zones.get(i).from() < end; i++) {
        Zone zone = zones.get(i);
        Run.Grid grid = new Run.Grid(zone.grid().base() + shift, zone.grid().cell());
        shifted.add(
            new Zone(
                Math.max(run.original(), zone.from()) + shift,
                Math.min(end, zone.to()) + shift,
                grid));
      }
    }
    return shifted;
  }

  private static void addAreas(@Nullable VolumeMap map, int cell, List<Zone> into) {
    if (map != null) {
      for (VolumeMap.Segment segment : map.segments()) {
        for (long area : segment.areas()) {
          into.add(new Zone(area, area + segment.areaBytes(), new Run.Grid(area, cell)));
        }
      }
    }
  }

  /** Adds zones where there are none yet; of those that overlap, the one that begins first wins. */
  private void overlay(List<Zone> added) {
    added.sort(Comparator.comparingLong(Zone::from));
    List<Zone> merged = new ArrayList<>(zones.size() + added.size());
    int next = 0;
    long pos = 0;
    for (Zone zone : added) {
      pos = Math.max(pos, zone.from());
      while (next < zones.size() && zones.get(next).from() < zone.to()) {
        Zone before = zones.get(next++);
        addPart(merged, zone, pos, before.from());
        merged.add(before);
        pos = Math.max(pos, before.to());
      }
      addPart(merged, zone, pos, zone.to());
      pos = Math.max(pos, zone.to());
    }
    merged.addAll(zones.subList(next, zones.size()));
    zones = merged;
  }

  private static void addPart(List<Zone> into, Zone zone, long from, long to) {
    if (from < to) {
      into.add(new Zone(from, to, zone.grid()));
    }
  }

  /** The zone that contains a disk offset. Offsets must not decrease. */
  Zone at(long disk) {
    while (zones.get(current).to() <= disk) {
      current++;
    }
    return zones.get(current);
  }
}
