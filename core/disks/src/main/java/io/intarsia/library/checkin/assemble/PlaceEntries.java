package io.intarsia.library.checkin.assemble;

import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.RegionPlan;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.store.chunk.Fingerprint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the manifest entries for regions other than partitions. */
record PlaceEntries(List<ImagePlan.Disk> disks) {

  PlaceEntry.Volume volume(RegionPlan plan, @Nullable Fingerprint fileSystem) {
    DiskRegion.OfVolume region = (DiskRegion.OfVolume) plan.region();
    Volume volume = region.volume();
    VolumeMap map = volume.map();
    List<PlaceEntry.Segment> segments = new ArrayList<>();
    if (map != null && region.isMapStored()) {
      for (VolumeMap.Segment segment : map.segments()) {
        List<PlaceEntry.Area> areas = segment.areas().stream().map(this::area).toList();
        segments.add(new PlaceEntry.Segment(segment.length(), segment.stripeBytes(), areas));
      }
    }
    return new PlaceEntry.Volume(
        volume.name(),
        plan.region().disk(),
        volume.kind(),
        volume.uuid(),
        volume.length(),
        segments,
        plan.signature(),
        plan.problem(),
        fileSystem);
  }

  private PlaceEntry.Area area(long offset) {
    int disk = 0;
    while (disks.get(disk).end() <= offset) {
      disk++;
    }
    return new PlaceEntry.Area(disk, offset - disks.get(disk).start());
  }

  PlaceEntry.InFile inFile(RegionPlan plan, @Nullable Fingerprint fileSystem) {
    DiskRegion.OfFile file = (DiskRegion.OfFile) plan.region();
    return new PlaceEntry.InFile(
        file.around().name(),
        file.disk(),
        file.path(),
        file.length(),
        plan.signature(),
        plan.problem(),
        fileSystem);
  }
}
