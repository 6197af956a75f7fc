package io.intarsia.formats.partition.ldm;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.Volume.Layer;
import io.intarsia.formats.partition.Volume.Mapping;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.ldm.Database.Extent;
import io.intarsia.formats.partition.ldm.Database.Layout;
import io.intarsia.formats.partition.ldm.Database.Plex;
import io.intarsia.formats.partition.ldm.Database.VolumeRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps the volumes of a disk group. Each is read from one plex whose disks are all up to date. */
final class VolumeAssembler {
  private static final Set<String> USABLE_STATES = Set.of("ACTIVE", "CLEAN");

  private final Database database;
  private final Map<String, DynamicDisk> disks;
  private final Set<DynamicDisk> refused;

  /** A plex with its extents, in order. */
  private record Copy(Plex plex, List<Extent> extents) {}

  VolumeAssembler(DiskGroup group) {
    this.database = group.database();
    this.disks = group.disks();
    this.refused = group.problems().keySet();
  }

  /** Leaves out the volumes that lie entirely on disks that are absent. */
  void addTo(List<Volume> volumes, List<MirrorPair> mirrors) {
    Map<Long, List<Extent>> extents = new HashMap<>();
    database.extents().values().stream()
        .sorted(Comparator.comparingLong(Extent::offset))
        .forEach(each -> extents.computeIfAbsent(each.plex(), _ -> new ArrayList<>()).add(each));
    Map<Long, List<Copy>> copies = new HashMap<>();
    database
        .plexes()
        .forEach((number, plex) ->
            copies
                .computeIfAbsent(plex.volume(), _ -> new ArrayList<>())
                .add(new Copy(plex, extents.getOrDefault(number, List.of()))));
    database
        .volumes()
        .forEach((number, record) -> {
          List<Copy> own = copies.getOrDefault(number, List.of());
          if (!members(own).isEmpty()) {
            volumes.add(volume(record, own, mirrors));
          }
        });
  }

  private Volume volume(VolumeRecord record, List<Copy> copies, List<MirrorPair> mirrors) {
    VolumeMap chosen = null;
    String problem = null;
    List<VolumeMap> others = new ArrayList<>();
    for (Copy copy : copies) {
      try {
        VolumeMap map = map(copy).slice(0, record.length());
        String whyStale = whyStale(copy);
        if (chosen == null && whyStale == null) {
          chosen = map;
        } else {
          others.add(map);
          problem = whyStale;
        }
      } catch (MalformedException | UnsupportedException e) {
        problem = problem == null ? Volume.reason(e) : problem;
      }
    }
    if (chosen != null) {
      for (VolumeMap other : others) {
        mirrors.add(new MirrorPair(chosen, other));
      }
    }
    return new Volume(
        database.group() + "/" + record.name(),
        record.uuid(),
        List.of(layer(copies)),
        record.length(),
        chosen,
        chosen == null ? problem : null,
        members(copies),
        copies.size() > 1 ? Volume.MIRRORED : null);
  }

  /** Why a copy might not hold the current data, or null. */
  private @Nullable String whyStale(Copy copy) {
    if (copy.extents.stream().anyMatch(each -> refused.contains(disk(each)))) {
      return "one of its dynamic disks disagrees with the others";
    }
    return USABLE_STATES.contains(copy.plex.state())
        ? null
        : "its data is marked as " + copy.plex.state();
  }

  private static Layer layer(List<Copy> copies) {
    Copy copy = copies.getFirst();
    if (copies.size() > 1) {
      return new Layer(Mapping.OTHER, "mirrored");
    }
    long diskCount = copy.extents.stream().map(Extent::disk).distinct().count();
    return switch (copy.plex.layout()) {
      case STRIPED -> new Layer(Mapping.STRIPED, "striped");
      case RAID5 -> new Layer(Mapping.OTHER, "raid5");
      case CONCATENATED -> new Layer(Mapping.LINEAR, diskCount > 1 ? "spanned" : "simple");
    };
  }

  private Set<String> members(List<Copy> copies) {
    Set<String> names = new LinkedHashSet<>();
    for (Copy copy : copies) {
      for (Extent extent : copy.extents) {
        DynamicDisk disk = disk(extent);
        if (disk != null) {
          names.addAll(disk.membersOf(extent));
        }
      }
    }
    return names;
  }

  private @Nullable DynamicDisk disk(Extent extent) {
    return disks.get(database.disks().get(extent.disk()));
  }

  private VolumeMap map(Copy copy) throws MalformedException, UnsupportedException {
    Plex plex = copy.plex;
    if (plex.layout() == Layout.RAID5) {
      throw new UnsupportedException("LDM", "RAID 5 volumes of dynamic disks are not supported");
    }
    if (copy.extents.size() != plex.extentCount()) {
      throw Fields.damaged("an extent is missing");
    }
    if (plex.layout() == Layout.CONCATENATED) {
      return concatenate(copy.extents);
    }
    List<Extent> extents =
        copy.extents.stream().sorted(Comparator.comparingLong(Extent::column)).toList();
    List<VolumeMap> columns = new ArrayList<>();
    for (Extent extent : extents) {
      if (extent.column() != columns.size() || extents.size() != plex.columns()) {
        throw Fields.damaged("a column is missing or repeated");
      }
      columns.add(concatenate(List.of(extent)));
    }
    return VolumeMap.striped(plex.stripeBytes(), columns);
  }

  private VolumeMap concatenate(List<Extent> extents)
      throws MalformedException, UnsupportedException {
    List<VolumeMap> parts = new ArrayList<>();
    long offset = 0;
    for (Extent extent : extents) {
      DynamicDisk disk = disk(extent);
      if (disk == null) {
        throw new MalformedException("LDM", "one of its dynamic disks is missing");
      }
      if (extent.offset() != offset) {
        throw Fields.damaged("extents leave a gap");
      }
      parts.add(disk.map(extent));
      offset += extent.length();
    }
    return VolumeMap.concat(parts);
  }
}
