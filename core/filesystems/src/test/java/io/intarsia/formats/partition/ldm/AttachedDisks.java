package io.intarsia.formats.partition.ldm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Disks in one address space, named {@code d0}, {@code d1} and so on. */
final class AttachedDisks {
  private final ByteArrayOutputStream space = new ByteArrayOutputStream();
  private final List<Member> members = new ArrayList<>();
  private int count;

  static AttachedDisks of(TestGroup.Disk... disks) throws IOException {
    AttachedDisks attached = new AttachedDisks();
    for (TestGroup.Disk disk : disks) {
      attached.add(disk.image(), disk.partitions());
    }
    return attached;
  }

  AttachedDisks add(byte[] image, List<Partition> partitions) throws IOException {
    String name = "d" + count++;
    Member disk =
        new Member(
            name,
            new MemorySource(name, image),
            VolumeMap.of(space.size(), image.length),
            null,
            null);
    for (Partition each : partitions) {
      ByteSource source = disk.source().slice(each.name(), each.offset(), each.length());
      members.add(
          new Member(
              name + "/" + each.name(),
              source,
              disk.map().slice(each.offset(), each.length()),
              each,
              disk));
    }
    space.writeBytes(image);
    return this;
  }

  Assembly assemble() throws IOException {
    return LdmReader.read(members);
  }

  byte[] read(VolumeMap map) throws IOException {
    return VolumeSource.open(new MemorySource("disks", space.toByteArray()), "volume", map)
        .read(0, (int) map.size());
  }
}
