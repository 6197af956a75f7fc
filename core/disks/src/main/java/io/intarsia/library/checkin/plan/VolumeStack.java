package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.signature.Containers;
import io.intarsia.formats.filesystem.squashfs.SquashfsOverlay;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.formats.partition.PartitionTypes;
import io.intarsia.formats.partition.SafeLayouts;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeManager;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import io.intarsia.formats.partition.ldm.LdmReader;
import io.intarsia.formats.partition.lvm.LvmReader;
import io.intarsia.formats.partition.md.MdReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the volumes on an image's partitions, and those on other volumes. A manager's members may
 * be at any depth, so all managers are asked again until no further member appears.
 */
final class VolumeStack {
  private static final int MAX_DEPTH = 8;
  private static final String AS_BLOCKS = "; stored as blocks";

  /** By the signature of their members. */
  private final Map<String, VolumeManager> managers = new TreeMap<>();

  private final ByteSource space;
  private final List<ImagePlan.Disk> disks;
  private final RegionReader reader;
  private final List<Node> partitions = new ArrayList<>();

  /** The partitions, followed by the volumes in order of depth. */
  record Result(List<RegionPlan> regions, List<MirrorPair> mirrors) {}

  /**
   * A region with {@code depth} others below it; {@code member} is null if nothing can be on it.
   */
  private record Node(RegionPlan plan, @Nullable Member member, int depth) {
    String name() {
      return plan.region().name();
    }

    @Nullable Volume volume() {
      return plan.region() instanceof DiskRegion.OfVolume at ? at.volume() : null;
    }
  }

  VolumeStack(ByteSource space, List<ImagePlan.Disk> disks, RegionReader reader) {
    this.space = space;
    this.disks = disks;
    this.reader = reader;
    managers.put(Containers.LVM, members -> LvmReader.read(space, members));
    managers.put(Containers.MD, MdReader::read);
    managers.put(PartitionTypes.LDM, LdmReader::read);
  }

  /** Identifies a partition of a disk, and adds it. */
  RegionPlan probe(DiskRegion.OfPartition region, Member disk) throws IOException {
    Member member = member(region.name(), region.map(), region.partition(), disk);
    partitions.add(new Node(reader.probe(region, member), member, 0));
    return partitions.getLast().plan;
  }

  /** Adds a partition that is not looked into. */
  void add(RegionPlan partition) {
    partitions.add(new Node(partition, null, 0));
  }

  int size() {
    return partitions.size();
  }

  /** If the volumes are nested too deeply, none is listed, and their partitions count as unread. */
  Result assemble() throws IOException {
    List<Node> known = partitions;
    for (int i = 0; i < MAX_DEPTH; i++) {
      Round round = new Round(known);
      round.run();
      if (members(round.nodes).equals(members(known))) {
        return round.result();
      }
      known = round.nodes;
    }
    return new Result(partitions.stream().map(Node::plan).toList(), List.of());
  }

  /** Everything about the managers' members that their volumes depend on. */
  private List<Object> members(List<Node> nodes) {
    List<Object> members = new ArrayList<>();
    for (Node node : nodes) {
      Volume volume = node.volume();
      String signature = node.plan.signature();
      if (node.member != null && signature != null && managers.containsKey(signature)) {
        members.add(List.of(node.name(), signature, node.member.map().segments()));
        members.add(
            volume == null ? List.of() : Arrays.asList(volume.layers(), volume.sharingReason()));
      }
    }
    return members;
  }

  private Member member(
      String name, VolumeMap map, @Nullable Partition partition, @Nullable Member disk)
      throws IOException {
    return new Member(name, VolumeSource.open(space, name, map), map, partition, disk);
  }

  /** The volumes that can be assembled from the regions of the previous round. */
  private final class Round {
    private final List<Node> known;
    private final Map<String, Node> byName = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>(partitions);
    private final List<MirrorPair> mirrors = new ArrayList<>();
    private final Map<String, Integer> names = new HashMap<>();

    /** The containers that were read. Their problems are only those in {@link #problems}. */
    private final Set<String> opened = new HashSet<>();

    private final Map<String, String> problems = new HashMap<>();
    private long fragments;

    Round(List<Node> known) {
      this.known = known;
      known.forEach(node -> byName.put(node.name(), node));
      partitions.forEach(node -> names.put(node.name(), 1));
    }

    void run() throws IOException {
      List<Volume> volumes = new ArrayList<>();
      for (Map.Entry<String, VolumeManager> manager : managers.entrySet()) {
        List<Member> members = new ArrayList<>();
        for (Node node : known) {
          if (node.member != null && manager.getKey().equals(node.plan.signature())) {
            members.add(node.member);
            opened.add(node.name());
          }
        }
        if (!members.isEmpty()) {
          Assembly assembly = manager.getValue().read(members);
          volumes.addAll(assembly.volumes());
          problems.putAll(assembly.problems());
          mirrors.addAll(assembly.mirrors());
        }
      }
      for (Node partition : partitions) {
        addPartitions(partition);
        addOverlay(partition);
      }
      volumes.sort(Comparator.comparingInt(volume -> below(volume).getLast().depth));
      for (Volume volume : volumes) {
        addVolume(volume, below(volume), null);
      }
      nodes.sort(Comparator.comparingInt(Node::depth));
    }

    Result result() {
      List<RegionPlan> regions = new ArrayList<>();
      for (Node node : nodes) {
        RegionPlan plan = node.plan;
        regions.add(
            opened.contains(node.name())
                ? new RegionPlan(plan.region(), plan.signature(), null, problems.get(node.name()))
                : plan);
      }
      return new Result(regions, mirrors);
    }

    /** A volume's members, the deepest last. */
    private List<Node> below(Volume volume) {
      return volume.members().stream()
          .sorted()
          .map(name -> Objects.requireNonNull(byName.get(name)))
          .sorted(Comparator.comparingInt(Node::depth))
          .toList();
    }

    /** Whether another volume may be added. If not, that becomes a problem of its member. */
    private boolean hasRoom(Node member) {
      boolean hasRoom =
          nodes.size() < PlanLimits.MAX_REGIONS && fragments <= 2L * VolumeMap.MAX_SEGMENTS;
      if (!hasRoom) {
        problems.putIfAbsent(member.name(), "the image has too many volumes" + AS_BLOCKS);
      }
      return hasRoom;
    }

    /** The partition is null unless the volume is one of its only member's. */
    private void addVolume(Volume found, List<Node> below, @Nullable Partition partition)
        throws IOException {
      VolumeMap map = found.map();
      if (!hasRoom(below.getFirst())) {
        return;
      }
      DiskRegion.OfVolume region = new DiskRegion.OfVolume(disk(map, below), stacked(found, below));
      int depth = below.getLast().depth + 1;
      if (map == null) {
        nodes.add(
            new Node(new RegionPlan(region, null, null, found.problem() + AS_BLOCKS), null, depth));
        return;
      }
      fragments += map.segments().size();
      Member member =
          member(region.name(), map, partition, partition == null ? null : below.getFirst().member);
      RegionPlan plan = reader.probe(region, member);
      if (plan.signature() == null && plan.problem() == null) {
        if (partition != null && PartitionTypes.holdsNoFiles(partition.type())) {
          return; // the manifest has no field for the type that shows it to be harmless
        }
        if (!region.isMapStored()
            && map.segments().stream().anyMatch(each -> each.areaBytes() > 0)) {
          plan = plan.withProblem("unrecognized data" + AS_BLOCKS);
        }
      }
      nodes.add(new Node(plan, member, depth));
      addPartitions(nodes.getLast());
    }

    /**
     * Adds what a volume inherits from its members, and makes its name unique with a suffix that
     * LVM does not allow. Groups on two disks may have the same name, or be called {@code d1}.
     */
    private Volume stacked(Volume volume, List<Node> below) {
      int same = names.merge(volume.name(), 1, Integer::sum);
      Volume deepest = below.getLast().volume();
      List<Volume.Layer> stack = new ArrayList<>(volume.layers());
      stack.addAll(deepest == null ? List.of() : deepest.layers());
      String sharingReason = volume.sharingReason();
      for (Node node : below) {
        Volume lower = node.volume();
        sharingReason =
            sharingReason == null && lower != null ? lower.sharingReason() : sharingReason;
      }
      return new Volume(
          same == 1 ? volume.name() : volume.name() + "~" + same,
          volume.uuid(),
          stack,
          volume.length(),
          volume.map(),
          volume.problem(),
          volume.members(),
          sharingReason);
    }

    /** Adds the file system that OpenWrt keeps behind the squashfs in a partition. */
    private void addOverlay(Node outer) throws IOException {
      Member partition = outer.member;
      if (partition == null
          || outer.plan.files() == null
          || !"squashfs".equals(outer.plan.signature())) {
        return;
      }
      SquashfsOverlay overlay = SquashfsOverlay.find(partition.source());
      if (overlay == null || !hasRoom(outer)) {
        return;
      }
      VolumeMap map =
          partition.map().slice(overlay.offset(), partition.map().size() - overlay.offset());
      Volume volume =
          new Volume(
              SquashfsOverlay.name(outer.name()),
              "",
              List.of(new Volume.Layer(Volume.Mapping.OTHER, SquashfsOverlay.TYPE)),
              map.size(),
              map,
              null,
              Set.of(outer.name()),
              "the overlay shares its partition with a squashfs");
      DiskRegion region = new DiskRegion.OfVolume(outer.plan.region().disk(), volume);
      RegionPlan plan =
          overlay.signature().startsWith("ext")
              ? reader.probe(region, VolumeSource.open(space, region.name(), map))
              : RegionReader.unread(region, overlay.signature());
      nodes.add(new Node(plan, null, 1));
    }

    /** Adds the partitions of a region that holds a partition table. */
    private void addPartitions(Node outer) throws IOException {
      Member disk = outer.member;
      if (disk == null
          || !RegionReader.isTable(outer.plan.signature())
          || outer.depth >= MAX_DEPTH) {
        return;
      }
      opened.add(disk.name());
      PartitionTable table = PartitionTables.read(disk.source());
      if (!table.hasPartitions() || table.neededBytes() > disk.map().size()) {
        problems.put(disk.name(), "the partition table inside is damaged or truncated");
      }
      try {
        for (Partition partition : table.partitions()) {
          if (!hasRoom(outer)) {
            break;
          }
          VolumeMap map = disk.map().slice(partition.offset(), partition.length());
          String name = disk.name() + "/" + partition.name();
          String uuid = Objects.requireNonNullElse(partition.uuid(), "");
          var own = List.of(new Volume.Layer(Volume.Mapping.LINEAR, "partition"));
          String whyUnsafe = SafeLayouts.whyUnsafe(partition);
          Volume volume =
              new Volume(name, uuid, own, map.size(), map, null, Set.of(disk.name()), whyUnsafe);
          addVolume(volume, List.of(outer), partition);
        }
      } catch (MalformedException | UnsupportedException e) {
        problems.put(disk.name(), Volume.reason(e) + AS_BLOCKS);
      }
    }
  }

  /** The disk that holds a volume's first mapped byte, or else its first member. */
  private int disk(@Nullable VolumeMap map, List<Node> below) {
    for (VolumeMap.Segment segment : map == null ? List.<VolumeMap.Segment>of() : map.segments()) {
      if (!segment.areas().isEmpty()) {
        int disk = 0;
        while (disks.get(disk).end() <= segment.areas().getFirst()) {
          disk++;
        }
        return disk;
      }
    }
    return below.getFirst().plan.region().disk();
  }
}
