package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the volume groups that physical volumes of one image make up. */
public final class LvmReader {
  private final Devices devices;
  private final Map<String, Text> newest = new LinkedHashMap<>();

  /** The newest metadata of a volume group, and the physical volume that has it. */
  private record Text(String name, long number, Section section, Member member) {}

  private LvmReader(ByteSource space) {
    this.devices = new Devices(space);
  }

  /**
   * Reads the labels and metadata. Throws only on I/O errors; damage is in the result.
   *
   * @param space the address space of the members' maps
   */
  public static Assembly read(ByteSource space, List<Member> physical) throws IOException {
    return new LvmReader(space).readAll(physical);
  }

  private Assembly readAll(List<Member> physical) throws IOException {
    for (Member member : physical) {
      String problem = readMember(member);
      if (problem != null) {
        devices.problem(member.name(), problem);
      }
    }
    List<Volume> volumes = new ArrayList<>();
    for (Text text : groups()) {
      try {
        volumes.addAll(
            new VolumeGroup(text.name, text.section, text.member.name(), devices).volumes());
      } catch (MalformedException e) {
        devices.problem(text.member.name(), e.getMessage() + ".");
      }
    }
    return devices.assembly(volumes);
  }

  /**
   * By UUID, on which the IDs of stored versions depend. If names are not unique, by disk instead,
   * so that attaching another machine's disk does not rename the volumes of the first.
   */
  private Collection<Text> groups() {
    boolean areUnique =
        newest.values().stream().map(Text::name).distinct().count() == newest.size();
    return (areUnique ? new TreeMap<>(newest) : newest).values();
  }

  private @Nullable String readMember(Member member) throws IOException {
    try {
      PvHeader header = PvHeader.read(member.source());
      return devices.add(header.uuid(), member)
          ? readTexts(member, header)
          : "another physical volume has the same UUID";
    } catch (MalformedException | OutOfRangeException e) {
      return e.getMessage();
    }
  }

  /** Reads all metadata areas; returns the error of the last unreadable one, or null. */
  private @Nullable String readTexts(Member member, PvHeader header) throws IOException {
    String problem = null;
    for (PvHeader.Area area : header.metadataAreas()) {
      try {
        String text = MetadataArea.read(member.source(), area);
        if (text != null) {
          take(member, text);
        }
      } catch (MalformedException | OutOfRangeException e) {
        problem = e.getMessage();
      }
    }
    return problem;
  }

  private void take(Member member, String text) throws MalformedException {
    String where = member.source().description();
    Section root = TextParser.parse(where, text);
    for (String name : root.names()) {
      if (root.isSection(name)) {
        Section group = root.section(name);
        if (!VolumeGroup.isValidName(name)) {
          throw new MalformedException(where, "invalid volume group name in LVM metadata");
        }
        Text found = new Text(name, group.number("seqno", Long.MAX_VALUE), group, member);
        newest.merge(group.text("id"), found, (a, b) -> b.number() > a.number() ? b : a);
      }
    }
  }
}
