package io.intarsia.formats.partition.ldm;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Assembles the volumes of Windows dynamic disks. */
public final class LdmReader {
  private LdmReader() {}

  /** Takes the partitions of the LDM types on all disks. Throws only on I/O errors. */
  public static Assembly read(List<Member> members) throws IOException {
    Map<String, String> problems = new LinkedHashMap<>();
    BiConsumer<List<Member>, String> refuse =
        (partitions, reason) ->
            partitions.forEach(
                each -> problems.put(each.name(), "Windows dynamic disk: " + reason));
    Map<String, DiskGroup> groups = new LinkedHashMap<>();
    for (List<Member> partitions : byDisk(members).values()) {
      try {
        DynamicDisk disk = DynamicDisk.read(partitions);
        Database database = DatabaseArea.read(disk);
        groups.computeIfAbsent(disk.groupId(), _ -> new DiskGroup(database)).add(disk, database);
      } catch (MalformedException | UnsupportedException e) {
        refuse.accept(partitions, Volume.reason(e));
      }
    }
    List<Volume> volumes = new ArrayList<>();
    List<MirrorPair> mirrors = new ArrayList<>();
    for (DiskGroup group : groups.values()) {
      group.problems().forEach((disk, reason) -> refuse.accept(disk.members(), reason));
      new VolumeAssembler(group).addTo(volumes, mirrors);
    }
    return new Assembly(volumes, problems, mirrors);
  }

  private static Map<String, List<Member>> byDisk(List<Member> members) {
    Map<String, List<Member>> disks = new LinkedHashMap<>();
    for (Member each : members) {
      disks
          .computeIfAbsent(Objects.requireNonNull(each.disk()).name(), _ -> new ArrayList<>())
          .add(each);
    }
    return disks;
  }
}
