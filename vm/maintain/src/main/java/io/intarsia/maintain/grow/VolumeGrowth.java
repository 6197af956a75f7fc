package io.intarsia.maintain.grow;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.lvm.LvmReader;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.manifest.PlaceEntry.Area;
import io.intarsia.library.manifest.PlaceEntry.Segment;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendTool;
import io.intarsia.maintain.disk.Part;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Extends a logical volume into the new space of its physical volume, with LVM's own tools. */
final class VolumeGrowth {
  static final BackendTool LVM = new BackendTool("lvm", HostPackage.LVM, 0);

  private VolumeGrowth() {}

  static boolean isPhysicalVolume(PartitionDetails partition) {
    return partition.filesystem() != null && partition.filesystem().type().equals("LVM2_member");
  }

  /** Chooses the root volume, or else the only one that does not hold swap space. */
  static PartitionDetails choose(DiskDetails disk, @Nullable String root) throws LibraryException {
    List<PartitionDetails> volumes =
        disk.partitions().stream()
            .filter(each -> each.kind() == StoredPlace.Kind.VOLUME)
            .filter(each -> each.filesystem() == null || !each.filesystem().type().equals("swap"))
            .toList();
    List<PartitionDetails> roots =
        volumes.stream().filter(each -> each.name().equals(root)).toList();
    List<PartitionDetails> candidates = roots.isEmpty() ? volumes : roots;
    if (disk.partitions().stream().filter(VolumeGrowth::isPhysicalVolume).count() != 1) {
      throw unsupported("the disk has several LVM physical volumes");
    } else if (candidates.size() != 1) {
      throw unsupported("no logical volume is known to hold the root file system");
    } else if (Part.of(candidates.getFirst(), 0) == null) {
      throw unsupported(candidates.getFirst().name() + " is not a linear volume on this disk");
    }
    return candidates.getFirst();
  }

  private static LibraryException unsupported(String cause) {
    return new LibraryException(
        cause
            + ". Make a larger clone with 'intarsia clone --size', and use the new space from"
            + " inside the guest with growpart, pvresize and lvextend -r");
  }

  /**
   * Gives a volume the extents that its physical volume gains. Those that were free before stay
   * free: they may be meant for snapshots.
   *
   * @param file the physical volume, in its new size
   */
  static void extend(Backend backend, String file, String volume) throws IOException {
    try (InputStream script = VolumeGrowth.class.getResourceAsStream("extend-volume.sh")) {
      byte[] text = Objects.requireNonNull(script).readAllBytes();
      LVM.runScript(backend, new String(text, StandardCharsets.UTF_8), file, volume);
    }
  }

  /** Reads where a volume lies now, from a physical volume at an offset of the first disk. */
  static List<Segment> segments(ByteSource physical, long offsetBytes, String volume)
      throws IOException {
    Member member = new Member("pv", physical, VolumeMap.of(0, physical.size()), null, null);
    for (Volume each : LvmReader.read(physical, List.of(member)).volumes()) {
      VolumeMap map = each.map();
      if (each.name().equals(volume)
          && each.mappings().equals(List.of(Volume.Mapping.LINEAR))
          && map != null) {
        return map.segments().stream()
            .map(segment ->
                new Segment(
                    segment.length(),
                    segment.stripeBytes(),
                    List.of(new Area(0, offsetBytes + segment.areas().getFirst()))))
            .toList();
      }
    }
    throw new LibraryException("cannot read " + volume + " after extending it");
  }
}
