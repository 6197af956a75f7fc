package io.intarsia.formats.partition.lvm;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.Volume.Mapping;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Lists the visible logical volumes of a group, taking account of how they refer to each other. */
final class VolumeGroup {
  private static final String THIN_SNAPSHOT = "thin-snapshot";

  /** Volumes of these kinds come last, so that they are the first to meet any limit. */
  private static final List<String> THIN_KINDS = List.of("thin", THIN_SNAPSHOT);

  private final String name;
  private final Section text;
  private final String member;
  private final Devices devices;
  private final VolumeLayouts layouts;
  private final VolumeSharing sharing;

  /** The copy-on-write volumes of snapshots, whose names LVM's tools show for the snapshots. */
  private final Set<String> snapshots = new HashSet<>();

  /** Origins whose contents are being replaced by a snapshot's. */
  private final Set<String> merging = new HashSet<>();

  /** The device numbers of the thin volumes in each pool. */
  private final Map<String, Set<Long>> thinDevices = new HashMap<>();

  private record Listed(String name, String uuid, String kind, Mapping mapping, long length) {
    List<Volume.Layer> layers() {
      return List.of(new Volume.Layer(mapping, kind));
    }
  }

  /** Takes the group's section, and the name of the physical volume that it was read from. */
  VolumeGroup(String name, Section text, String member, Devices devices) throws MalformedException {
    this.name = name;
    this.text = text;
    this.member = member;
    this.devices = devices;
    this.layouts = new VolumeLayouts(name, text, devices);
    this.sharing = new VolumeSharing(text);
  }

  /** Whether LVM allows the name: letters, digits and {@code + _ . -}, but not {@code ..}. */
  static boolean isValidName(String name) {
    return name.matches("[\\w+.-]{1,127}") && !name.equals(".") && !name.equals("..");
  }

  List<Volume> volumes() throws IOException {
    List<Volume> volumes = new ArrayList<>();
    if (text.isSection("logical_volumes")) {
      Section all = text.section("logical_volumes");
      all.names().forEach(volume -> noteReferences(all, volume));
      for (Listed listed : visible(all)) {
        Volume volume = listed.kind.equals("thin-pool") ? pool(listed) : volume(listed);
        if (volume != null) {
          volumes.add(volume);
        }
      }
    }
    return volumes;
  }

  private void noteReferences(Section all, String volume) {
    try {
      sharing.addReferencesOf(all.section(volume));
      Section segment = all.section(volume).section("segment1");
      if (segment.text("type").equals("snapshot")) {
        String store = segment.optionalText("merging_store");
        if (store != null) {
          merging.add(segment.text("origin"));
        }
        snapshots.add(store != null ? store : segment.text("cow_store"));
      } else if (segment.text("type").equals("thin")) {
        merging.add(segment.optionalText("merge"));
        thinDevices
            .computeIfAbsent(segment.text("thin_pool"), _ -> new HashSet<>())
            .add(segment.number("device_id", Integer.MAX_VALUE));
      }
    } catch (MalformedException e) {
      // Reported when the volume itself is read.
    }
  }

  private List<Listed> visible(Section all) {
    List<Listed> listed = new ArrayList<>();
    for (String volume : all.names()) {
      if (listed.size() == LvmLayout.MAX_VOLUMES) {
        devices.problem(
            member, name + ": only " + LvmLayout.MAX_VOLUMES + " of its volumes are listed.");
        break;
      }
      try {
        Section section = all.section(volume);
        if (section.array("status").contains(new Section.Value.Text("VISIBLE"))
            && isValidName(volume)) {
          Listed found = describe(volume, section);
          if (!found.kind.equals("snapshot") || snapshots.contains(volume)) {
            listed.add(found);
          }
        }
      } catch (MalformedException e) {
        devices.problem(member, name + "/" + volume + ": " + Volume.reason(e) + ".");
      }
    }
    listed.sort(Comparator.comparingInt(each -> THIN_KINDS.indexOf(each.kind)));
    return listed;
  }

  private Listed describe(String volume, Section section) throws MalformedException {
    Set<String> kinds = new TreeSet<>();
    long length = 0;
    for (Section segment : VolumeLayouts.segments(section)) {
      kinds.add(kind(segment));
      length += layouts.length(segment);
      if (length > Long.MAX_VALUE / 2) {
        throw new MalformedException(volume, "invalid volume size");
      }
    }
    kinds = snapshots.contains(volume) ? Set.of("snapshot") : kinds;
    return new Listed(volume, section.text("id"), String.join("+", kinds), mapping(kinds), length);
  }

  private static Mapping mapping(Set<String> kinds) {
    if (Set.of("linear", "striped").containsAll(kinds)) {
      return kinds.contains("striped") ? Mapping.STRIPED : Mapping.LINEAR;
    }
    return THIN_KINDS.containsAll(kinds) ? Mapping.THIN : Mapping.OTHER;
  }

  private static String kind(Section segment) throws MalformedException {
    String type = segment.text("type");
    if (type.equals("thin") && segment.optionalText("origin") != null) {
      return THIN_SNAPSHOT;
    }
    return type.equals("striped") && segment.array("stripes").size() == 2 ? "linear" : type;
  }

  private Volume volume(Listed listed) throws IOException {
    if (merging.contains(listed.name)) {
      return unread(listed, "a snapshot is being merged into the volume");
    }
    try {
      VolumeLayouts.Layout layout = layouts.of(listed.name);
      return new Volume(
          name + "/" + listed.name,
          listed.uuid,
          listed.layers(),
          listed.length,
          layout.map(),
          null,
          layout.members(),
          layout.sharingReason() != null ? layout.sharingReason() : sharing.of(listed.name));
    } catch (MalformedException | UnsupportedException e) {
      return unread(listed, Volume.reason(e));
    }
  }

  /** Returns null if the thin volumes account for all of the pool's data. */
  private @Nullable Volume pool(Listed listed) throws IOException {
    try {
      Set<Long> known = thinDevices.getOrDefault(listed.name, Set.of());
      return known.containsAll(layouts.pool(listed.name).devices())
          ? null
          : unread(listed, "the pool has thin devices that are not logical volumes");
    } catch (MalformedException | UnsupportedException e) {
      return unread(listed, Volume.reason(e));
    }
  }

  private Volume unread(Listed listed, String problem) {
    String path = name + "/" + listed.name;
    return new Volume(
        path, listed.uuid, listed.layers(), listed.length, null, problem, Set.of(member), null);
  }
}
