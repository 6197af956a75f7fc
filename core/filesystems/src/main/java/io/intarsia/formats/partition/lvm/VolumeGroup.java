package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.VolumeMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A volume group's metadata, and those of its physical volumes that are present. */
final class VolumeGroup {
  private static final long MAX_EXTENT_SECTORS = 1L << 32;
  private static final long MAX_SECTOR = Long.MAX_VALUE / LvmLayout.SECTOR / 2;

  private final String name;
  private final Section text;
  private final long extentBytes;
  private final Map<String, PhysicalVolume> present;

  /** A physical volume of the group; {@code device} is null when it is missing. */
  private record Member(String uuid, long dataOffset, @Nullable PhysicalVolume device) {}

  /** Takes the group's section, and the physical volumes by UUID without dashes. */
  VolumeGroup(String name, Section text, Map<String, PhysicalVolume> present)
      throws MalformedException {
    this.name = name;
    this.text = text;
    this.present = present;
    this.extentBytes = text.number("extent_size", MAX_EXTENT_SECTORS) * LvmLayout.SECTOR;
  }

  /** The visible logical volumes, in metadata order. */
  List<LogicalVolume> volumes(List<String> problems) throws MalformedException {
    List<LogicalVolume> volumes = new ArrayList<>();
    if (!text.isSection("logical_volumes")) {
      return volumes;
    }
    Section all = text.section("logical_volumes");
    Set<String> snapshots = snapshots(all);
    for (String volume : all.names()) {
      if (volumes.size() == LvmLayout.MAX_VOLUMES) {
        problems.add(name + ": only " + LvmLayout.MAX_VOLUMES + " of its volumes are listed.");
        break;
      }
      try {
        Section section = all.section(volume);
        if (isVisible(section) && isValidName(volume) && snapshotStore(section) == null) {
          LogicalVolume found = volume(name + "/" + volume, section);
          volumes.add(snapshots.contains(volume) ? found.ofKind("snapshot") : found);
        }
      } catch (MalformedException e) {
        problems.add(name + "/" + volume + ": " + e.getMessage() + ".");
      }
    }
    return volumes;
  }

  /** The copy-on-write volumes of snapshots, whose names LVM's tools show for the snapshots. */
  private static Set<String> snapshots(Section all) {
    Set<String> stores = new HashSet<>();
    for (String volume : all.names()) {
      try {
        String store = snapshotStore(all.section(volume));
        if (store != null) {
          stores.add(store);
        }
      } catch (MalformedException e) {
        // Reported when the volume itself is read.
      }
    }
    return stores;
  }

  private static @Nullable String snapshotStore(Section volume) throws MalformedException {
    if (!volume.isSection("segment1")) {
      return null;
    }
    Section segment = volume.section("segment1");
    if (!segment.text("type").equals("snapshot")) {
      return null;
    }
    boolean merging = segment.names().contains("merging_store");
    return segment.text(merging ? "merging_store" : "cow_store");
  }

  private static boolean isVisible(Section volume) throws MalformedException {
    return volume.array("status").contains(new Section.Value.Text("VISIBLE"));
  }

  /** Whether LVM allows the name: letters, digits and {@code + _ . -}, but not {@code ..}. */
  static boolean isValidName(String name) {
    return name.matches("[\\w+.-]{1,127}") && !name.equals(".") && !name.equals("..");
  }

  private LogicalVolume volume(String path, Section volume) throws MalformedException {
    int count = (int) volume.number("segment_count", LvmLayout.MAX_SEGMENTS);
    List<VolumeMap.Segment> segments = new ArrayList<>();
    TreeSet<String> kinds = new TreeSet<>();
    String problem = count == 0 ? "it has no segments" : null;
    long length = 0;
    for (int i = 1; i <= count; i++) {
      Section section = volume.section("segment" + i);
      long extents = section.number("extent_count", Integer.MAX_VALUE);
      long bytes = multiply(extents);
      kinds.add(kind(section));
      try {
        if (problem == null) {
          if (multiply(section.number("start_extent", Integer.MAX_VALUE)) != length) {
            throw new MalformedException(path, "its segments leave a gap or overlap");
          }
          segments.add(segment(path, section, length, bytes));
        }
      } catch (MalformedException | UnsupportedException e) {
        problem = e.getMessage();
      }
      length += bytes;
      if (length < 0 || length > Long.MAX_VALUE / 2) {
        throw new MalformedException(path, "invalid volume size");
      }
    }
    VolumeMap map = problem == null ? new VolumeMap(segments) : null;
    return new LogicalVolume(
        path, volume.text("id"), String.join("+", kinds), length, map, problem);
  }

  private long multiply(long extents) throws MalformedException {
    if (extents > Long.MAX_VALUE / 4 / Math.max(1, extentBytes)) {
      throw new MalformedException(name, "a segment has an invalid number of extents");
    }
    return extents * extentBytes;
  }

  private static String kind(Section segment) throws MalformedException {
    String type = segment.text("type");
    return type.equals("striped") && segment.array("stripes").size() == 2 ? "linear" : type;
  }

  private VolumeMap.Segment segment(String path, Section segment, long start, long bytes)
      throws MalformedException, UnsupportedException {
    String kind = kind(segment);
    if (!kind.equals("linear") && !kind.equals("striped")) {
      throw new UnsupportedException(path, "segments of kind " + kind + " are not read");
    }
    List<Section.Value> stripes = segment.array("stripes");
    int count = stripes.size() / 2;
    if (stripes.size() % 2 != 0 || count == 0 || count > LvmLayout.MAX_STRIPES || bytes == 0) {
      throw new MalformedException(path, "a segment has an invalid number of stripes");
    }
    long stripeBytes = bytes;
    if (count > 1) {
      stripeBytes = segment.number("stripe_size", MAX_EXTENT_SECTORS) * LvmLayout.SECTOR;
      if (stripeBytes == 0 || bytes % count != 0 || bytes / count % stripeBytes != 0) {
        throw new MalformedException(path, "segment length does not match its stripes");
      }
    }
    List<Long> areas = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      areas.add(area(path, stripes.get(2 * i), stripes.get(2 * i + 1), bytes / count));
    }
    return new VolumeMap.Segment(start, bytes, stripeBytes, areas);
  }

  private long area(String path, Section.Value member, Section.Value extent, long bytes)
      throws MalformedException, UnsupportedException {
    if (!(member instanceof Section.Value.Text(String memberName))
        || !(extent instanceof Section.Value.Amount(long firstExtent))
        || firstExtent < 0) {
      throw new MalformedException(path, "a stripe has no valid location");
    }
    Member volume = member(memberName);
    PhysicalVolume device = volume.device();
    if (device == null) {
      throw new UnsupportedException(
          path, "its physical volume " + volume.uuid() + " is not in this image");
    }
    long offset = volume.dataOffset() + multiply(firstExtent);
    if (!Ranges.fits(offset, bytes, device.source().size())) {
      throw new MalformedException(path, "a segment extends beyond its physical volume");
    }
    return device.address() + offset;
  }

  private Member member(String memberName) throws MalformedException {
    Section section = text.section("physical_volumes").section(memberName);
    String uuid = section.text("id");
    long start = section.number("pe_start", MAX_SECTOR) * LvmLayout.SECTOR;
    return new Member(uuid, start, present.get(uuid.replace("-", "")));
  }
}
