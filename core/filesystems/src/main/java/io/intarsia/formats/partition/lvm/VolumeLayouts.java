package io.intarsia.formats.partition.lvm;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeMapBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Maps the logical volumes of a group, including the hidden ones that others are made of. */
final class VolumeLayouts {
  private static final long MAX_EXTENT_SECTORS = 1L << 32;
  private static final long MAX_SECTOR = Long.MAX_VALUE / LvmLayout.SECTOR / 4;
  private static final int MAX_DEPTH = 8;

  private final String group;
  private final Section text;
  private final Devices devices;
  private final long extentBytes;
  private final Map<String, Layout> layouts = new HashMap<>();
  private final Map<String, String> failures = new HashMap<>();
  private final Map<String, ThinPool> pools = new HashMap<>();
  private int depth;

  /** A readable volume; see {@link Volume}. */
  record Layout(VolumeMap map, Set<String> members, @Nullable String sharingReason) {}

  /** A layout under construction. */
  private static final class Draft {
    private final VolumeMapBuilder map = new VolumeMapBuilder();
    private final Set<String> members = new TreeSet<>();
    private @Nullable String sharingReason;
  }

  VolumeLayouts(String group, Section text, Devices devices) throws MalformedException {
    this.group = group;
    this.text = text;
    this.devices = devices;
    this.extentBytes = text.number("extent_size", MAX_EXTENT_SECTORS) * LvmLayout.SECTOR;
  }

  static List<Section> segments(Section volume) throws MalformedException {
    long count = volume.number("segment_count", LvmLayout.MAX_SEGMENTS);
    List<Section> segments = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      segments.add(volume.section("segment" + i));
    }
    return segments;
  }

  /** In bytes. */
  long length(Section segment) throws MalformedException {
    return bytes(segment.number("extent_count", Integer.MAX_VALUE));
  }

  /** Throws {@link MalformedException} or {@link UnsupportedException} if it cannot be read. */
  Layout of(String volume) throws IOException {
    Layout known = layouts.get(volume);
    if (known != null) {
      return known;
    }
    if (failures.containsKey(volume) || depth == MAX_DEPTH) {
      throw new UnsupportedException(
          group, failures.getOrDefault(volume, "its components are nested too deeply"));
    }
    devices.requireRoom();
    Draft draft = new Draft();
    depth++;
    try {
      addSegments(volume, draft);
      Layout layout = new Layout(draft.map.build(), draft.members, draft.sharingReason);
      layouts.put(volume, layout);
      return layout;
    } catch (MalformedException | UnsupportedException e) {
      failures.put(volume, Volume.reason(e));
      throw e;
    } finally {
      depth--;
      devices.countFragments(draft.map.fragments() + draft.members.size());
    }
  }

  ThinPool pool(String volume) throws IOException {
    ThinPool pool = pools.get(volume);
    if (pool == null) {
      Section segment = section(volume).section("segment1");
      VolumeMap metadata = of(segment.text("metadata")).map;
      pool =
          ThinPool.open(
              devices.open(group + "/" + volume, metadata), of(segment.text("pool")).map, devices);
      pools.put(volume, pool);
    }
    return pool;
  }

  private Section section(String volume) throws MalformedException {
    return text.section("logical_volumes").section(volume);
  }

  private void addSegments(String volume, Draft draft) throws IOException {
    List<Section> segments = segments(section(volume));
    if (segments.isEmpty()) {
      throw new MalformedException(group, "it has no segments");
    }
    for (Section segment : segments) {
      long bytes = length(segment);
      if (bytes == 0
          || bytes(segment.number("start_extent", Integer.MAX_VALUE)) != draft.map.size()) {
        throw new MalformedException(group, "its segments leave a gap or overlap");
      }
      String type = segment.text("type");
      if (type.equals("striped")) {
        addStriped(segment, bytes, draft);
      } else if (type.equals("raid1") && segments.size() == 1) {
        addMirrored(volume, segment, bytes, draft);
      } else if (type.equals("thin") && segments.size() == 1) {
        addThin(segment, bytes, draft);
      } else {
        throw new UnsupportedException(group, "segments of kind " + type + " are not read");
      }
    }
  }

  private void addStriped(Section segment, long bytes, Draft draft) throws IOException {
    List<Section.Value> stripes = segment.array("stripes");
    int count = stripes.size() / 2;
    if (stripes.size() % 2 != 0
        || count == 0
        || count > LvmLayout.MAX_STRIPES
        || bytes % count != 0) {
      throw new MalformedException(group, "a segment has an invalid number of stripes");
    }
    Section physical = text.section("physical_volumes");
    List<VolumeMap> columns = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (!(stripes.get(2 * i) instanceof Section.Value.Text(String name))
          || !(stripes.get(2 * i + 1) instanceof Section.Value.Amount(long firstExtent))
          || firstExtent < 0) {
        throw new MalformedException(group, "a stripe has no valid location");
      }
      Section device = physical.section(name);
      Member member = devices.require(device.text("id"), physical.names().size() > 1);
      long start = device.number("pe_start", MAX_SECTOR) * LvmLayout.SECTOR;
      devices.requireRoom();
      columns.add(member.map().slice(start + bytes(firstExtent), bytes / count));
      devices.countFragments(columns.getLast().segments().size() - 1);
      draft.members.add(member.name());
    }
    draft.map.addStriped(
        count == 1 ? bytes : segment.number("stripe_size", MAX_EXTENT_SECTORS) * LvmLayout.SECTOR,
        columns);
  }

  private void addMirrored(String volume, Section segment, long bytes, Draft draft)
      throws IOException {
    List<String> names = segment.texts("raids");
    List<RaidImage> images = new ArrayList<>();
    String missing = "the raid1 volume has no complete and current image";
    for (int i = 0; i < Math.min(names.size() / 2, RaidImage.MAX_IMAGES); i++) {
      try {
        Section image = section(names.get(2 * i + 1));
        boolean rebuilds =
            image.texts("status").contains("REBUILD") || image.texts("flags").contains("REBUILD");
        Layout data = of(names.get(2 * i + 1));
        Layout usable = new Layout(data.map.slice(0, bytes), data.members, null);
        images.add(
            RaidImage.read(i, devices.open(group, of(names.get(2 * i)).map), usable, rebuilds));
      } catch (MalformedException | UnsupportedException e) {
        missing = Volume.reason(e); // another image may do
      }
    }
    RaidImage chosen = RaidImage.choose(images);
    if (chosen == null) {
      throw new UnsupportedException(group, missing);
    }
    draft.map.add(chosen.data().map, 0, bytes);
    draft.sharingReason = Volume.MIRRORED;
    for (RaidImage image : images) {
      draft.members.addAll(image.data().members);
      if (image.position() != chosen.position()) {
        devices.mirror(new MirrorPair(chosen.data().map, image.data().map));
      }
      if (image.isStale(images)) {
        String problem = "an out-of-date image of " + group + "/" + volume + " is stored as blocks";
        image.data().members.forEach(member -> devices.problem(member, problem));
      }
    }
  }

  private void addThin(Section segment, long bytes, Draft draft) throws IOException {
    String pool = segment.text("thin_pool");
    String external = segment.optionalText("external_origin");
    Layout origin = external == null ? null : of(external);
    pool(pool)
        .map(
            segment.number("device_id", Integer.MAX_VALUE),
            bytes,
            origin == null ? null : origin.map,
            draft.map);
    draft.members.addAll(of(section(pool).section("segment1").text("pool")).members);
    draft.sharingReason = "thin volumes can share blocks";
  }

  private long bytes(long extents) throws MalformedException {
    if (extents > Long.MAX_VALUE / 4 / Math.max(1, extentBytes)) {
      throw new MalformedException(group, "a segment has an invalid number of extents");
    }
    return extents * extentBytes;
  }
}
