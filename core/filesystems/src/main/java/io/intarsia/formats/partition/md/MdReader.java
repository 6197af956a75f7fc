package io.intarsia.formats.partition.md;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Assembles the RAID 1 arrays of one image, as volumes named {@code md/NAME}. */
public final class MdReader {
  private final List<Volume> volumes = new ArrayList<>();
  private final Map<String, String> problems = new HashMap<>();
  private final List<MirrorPair> mirrors = new ArrayList<>();

  /** A member, and where its copy of the array lies. */
  private record Copy(String member, MdSuperblock superblock, VolumeMap map) {
    long events() {
      return superblock.events();
    }
  }

  private MdReader() {}

  /** Throws only on I/O errors; damage is in the result. */
  public static Assembly read(List<Member> members) throws IOException {
    MdReader reader = new MdReader();
    Map<String, List<Copy>> arrays = new LinkedHashMap<>();
    for (Member member : members) {
      try {
        MdSuperblock superblock = MdSuperblock.read(member.source());
        VolumeMap map = member.map().slice(superblock.dataOffset(), superblock.length());
        arrays
            .computeIfAbsent(superblock.uuid(), _ -> new ArrayList<>())
            .add(new Copy(member.name(), superblock, map));
      } catch (MalformedException | UnsupportedException e) {
        reader.problem(member.name(), Volume.reason(e));
      }
    }
    arrays.values().forEach(reader::assemble);
    return new Assembly(reader.volumes, reader.problems, reader.mirrors);
  }

  /** Reads from the first current member, from which the kernel would resynchronize the others. */
  private void assemble(List<Copy> copies) {
    copies.sort(Comparator.comparingLong(Copy::events).reversed());
    MdSuperblock newest = copies.getFirst().superblock;
    String name = "md/" + newest.name();
    TreeMap<Integer, Copy> current = new TreeMap<>();
    for (Copy copy : copies) {
      MdSuperblock own = copy.superblock;
      int role = newest.roleOf(own.device());
      if (own.isComplete() && own.roleOf(own.device()) >= 0) {
        // Superblocks are updated one by one, so a current one may lag by an event.
        if (role < 0 || own.events() < newest.events() - 1 || own.length() != newest.length()) {
          boolean ranAlone = role < 0 && own.roleOf(newest.device()) < 0;
          problem(
              copy.member,
              "out-of-date member of the RAID array "
                  + name
                  + (ranAlone ? ", which may hold changes that the others lack" : ""));
        } else if (current.putIfAbsent(role, copy) != null) {
          problem(copy.member, "duplicate member of the RAID array " + name);
        }
      }
    }
    if (current.isEmpty()) {
      copies.forEach(copy ->
          problem(copy.member, "the RAID array " + name + " has no complete and current member"));
      return;
    }
    Copy chosen = current.firstEntry().getValue();
    Set<String> members = new TreeSet<>();
    for (Copy copy : copies) {
      members.add(copy.member);
      if (!copy.member.equals(chosen.member) && copy.map.size() == chosen.map.size()) {
        mirrors.add(new MirrorPair(chosen.map, copy.map));
      }
    }
    VolumeMap map = chosen.map;
    var layers = List.of(new Volume.Layer(Volume.Mapping.OTHER, "raid1"));
    volumes.add(
        new Volume(name, newest.uuid(), layers, map.size(), map, null, members, Volume.MIRRORED));
  }

  private void problem(String member, String problem) {
    problems.put(member, problem + "; stored as blocks");
  }
}
