package io.intarsia.formats.partition;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.partition.lvm.LvmReader;
import io.intarsia.formats.partition.md.MdReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** Two devices that Linux wrote with mdadm or LVM; {@code make.sh} describes each set. */
final class DevicePair {
  final byte[] bytes;
  private final ByteSource space;
  private final boolean isMd;

  DevicePair(String set) throws IOException {
    try (InputStream in = new GZIPInputStream(resource(set + ".img.gz"))) {
      bytes = in.readAllBytes();
    }
    space = new MemorySource(set, bytes);
    isMd = set.startsWith("md-");
  }

  static InputStream resource(String name) {
    return Objects.requireNonNull(DevicePair.class.getResourceAsStream(name), name);
  }

  /** Reads the devices with these numbers, which are also their names. */
  Assembly assemble(int... devices) throws IOException {
    List<Member> members = new ArrayList<>();
    for (int device : devices) {
      VolumeMap map = VolumeMap.of((long) device * bytes.length / 2, bytes.length / 2);
      String name = Integer.toString(device);
      members.add(new Member(name, VolumeSource.open(space, name, map), map, null, null));
    }
    return isMd ? MdReader.read(members) : LvmReader.read(space, members);
  }

  ByteSource open(Volume volume) throws IOException {
    return VolumeSource.open(
        space, volume.name(), Objects.requireNonNull(volume.map(), volume.problem()));
  }
}
