package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.signature.Signatures;
import io.intarsia.formats.partition.SafeLayouts;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the contents of a region certainly own all of it, so that data may be dropped.
 */
record Ownership(ByteSource space, List<RegionPlan> regions, HashTrees hashTrees) {
  Ownership(ByteSource space, List<RegionPlan> regions) {
    this(space, regions, new HashTrees(space, regions));
  }

  /** Throws {@link MalformedException} with the reason for any doubt. */
  void require(RegionPlan plan, VolumeMap map) throws IOException {
    String reason = whyRegionIsUnsafe(plan.region(), map);
    if (reason == null) {
      reason =
          plan.files() != null && plan.files().fileSystem().isTruncated()
              ? "the file system is larger than its partition or volume"
              : otherSignature(VolumeSource.open(space, plan.region().name(), map));
    }
    Set<String> layers = withMembers(plan.region());
    for (RegionPlan other : regions) {
      if (reason == null && layers.contains(other.region().name())) {
        reason = whyLayerIsUnsafe(other, !other.region().name().equals(plan.region().name()));
      }
    }
    if (reason == null) {
      reason = hashTrees.whyUnsafe(plan.region());
    }
    if (reason != null) {
      throw new MalformedException(plan.region().name(), reason);
    }
  }

  private @Nullable String whyRegionIsUnsafe(DiskRegion region, VolumeMap map) {
    if (region instanceof DiskRegion.OfVolume at && SafeLayouts.whyUnsafe(at.volume()) != null) {
      return SafeLayouts.whyUnsafe(at.volume());
    }
    if (Areas.overlapsItself(map)) {
      return "its extents overlap";
    }
    Set<String> own = withMembers(region);
    for (RegionPlan other : regions) {
      VolumeMap otherMap = other.region().map();
      if (otherMap != null
          && !own.contains(other.region().name())
          && Areas.overlap(map, otherMap)) {
        return "it overlaps " + other.region().name();
      }
    }
    return null;
  }

  /** Examines the region itself, or a member below it, whose metadata may be stale. */
  private @Nullable String whyLayerIsUnsafe(RegionPlan layer, boolean isMember) throws IOException {
    DiskRegion region = layer.region();
    VolumeMap map = region.map();
    if (isMember && layer.problem() != null) {
      return "the volumes on " + region.name() + " could not all be read";
    }
    if (isMember && map != null && Signatures.isZfs(VolumeSource.open(space, region.name(), map))) {
      return region.name() + " also has a ZFS label";
    }
    if (region instanceof DiskRegion.OfPartition at) {
      String reason = SafeLayouts.whyUnsafe(at.partition());
      return reason != null ? reason : whyTableIsUnsafe(at);
    }
    return null;
  }

  /** Formatting a whole disk may leave its old partition table intact. */
  private @Nullable String whyTableIsUnsafe(DiskRegion.OfPartition partition) throws IOException {
    long first = partition.partition().offset();
    for (RegionPlan other : regions) {
      if (other.region() instanceof DiskRegion.OfPartition at && at.disk() == partition.disk()) {
        first = Math.min(first, at.partition().offset());
      }
    }
    if (first == 0) {
      return null;
    }
    ByteSource gap =
        VolumeSource.open(space, partition.name(), VolumeMap.of(partition.diskStart(), first));
    return Signatures.isZfs(gap) || !Signatures.all(gap).isEmpty()
        ? "the whole disk also has the signature of a file system"
        : null;
  }

  /** The names of a region and of all underlying regions. Members precede their volumes. */
  private Set<String> withMembers(DiskRegion region) {
    Set<String> names = new HashSet<>(Set.of(region.name()));
    for (RegionPlan each : regions.reversed()) {
      if (each.region() instanceof DiskRegion.OfVolume at && names.contains(at.name())) {
        names.addAll(at.volume().members());
      }
    }
    return names;
  }

  /**
   * Creating any of these may leave a superblock intact, so the file system may be the stale one.
   */
  private static @Nullable String otherSignature(ByteSource source) throws IOException {
    if (Signatures.isZfs(source)) {
      return "it also has a ZFS label";
    }
    List<String> types = Signatures.all(source);
    if (types.size() > 1) {
      return "it has the signatures of " + String.join(" and ", types);
    }
    return RegionReader.nestedTable(source) != null ? "it also has a partition table" : null;
  }
}
