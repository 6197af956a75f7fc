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

/** Decides whether the contents of a place certainly own all of it, so that data may be dropped. */
record Ownership(ByteSource space, List<PlacePlan> places) {

  /** Throws {@link MalformedException} with the reason for any doubt. */
  void require(PlacePlan plan, VolumeMap map) throws IOException {
    String doubt = doubtAboutPlace(plan.place(), map);
    if (doubt == null) {
      doubt =
          plan.files() != null && plan.files().fileSystem().isTruncated()
              ? "the file system is larger than its partition or volume"
              : otherSignature(VolumeSource.open(space, plan.place().name(), map));
    }
    Set<String> layers = withMembers(plan.place());
    for (PlacePlan other : places) {
      if (doubt == null && layers.contains(other.place().name())) {
        doubt = doubtAboutLayer(other, !other.place().name().equals(plan.place().name()));
      }
    }
    if (doubt != null) {
      throw new MalformedException(plan.place().name(), doubt);
    }
  }

  private @Nullable String doubtAboutPlace(Place place, VolumeMap map) {
    if (place instanceof Place.OfVolume at && SafeLayouts.doubt(at.volume()) != null) {
      return SafeLayouts.doubt(at.volume());
    }
    if (Areas.overlapsItself(map)) {
      return "its extents overlap";
    }
    Set<String> own = withMembers(place);
    for (PlacePlan other : places) {
      if ("DM_verity_hash".equals(other.signature())) {
        return "the dm-verity hashes in " + other.place().name() + " may cover it";
      }
      VolumeMap otherMap = other.place().map();
      if (otherMap != null && !own.contains(other.place().name()) && Areas.overlap(map, otherMap)) {
        return "it overlaps " + other.place().name();
      }
    }
    return null;
  }

  /** Examines the place itself, or a member below it, whose metadata may be stale. */
  private @Nullable String doubtAboutLayer(PlacePlan layer, boolean isMember) throws IOException {
    Place place = layer.place();
    VolumeMap map = place.map();
    if (isMember && layer.problem() != null) {
      return "the volumes on " + place.name() + " could not all be read";
    }
    if (isMember && map != null && Signatures.isZfs(VolumeSource.open(space, place.name(), map))) {
      return place.name() + " also has a ZFS label";
    }
    if (place instanceof Place.OfPartition at) {
      String doubt = SafeLayouts.doubt(at.partition());
      return doubt != null ? doubt : doubtAboutTable(at);
    }
    return null;
  }

  /** Formatting a whole disk may leave its old partition table intact. */
  private @Nullable String doubtAboutTable(Place.OfPartition partition) throws IOException {
    long first = partition.partition().offset();
    for (PlacePlan other : places) {
      if (other.place() instanceof Place.OfPartition at && at.disk() == partition.disk()) {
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

  /** The names of a place and of all underlying places. Members precede their volumes. */
  private Set<String> withMembers(Place place) {
    Set<String> names = new HashSet<>(Set.of(place.name()));
    for (PlacePlan each : places.reversed()) {
      if (each.place() instanceof Place.OfVolume at && names.contains(at.name())) {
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
    return PlaceReader.nestedTable(source) != null ? "it also has a partition table" : null;
  }
}
