package io.intarsia.formats.partition.ldm;

import static io.intarsia.formats.partition.ldm.Fields.SECTOR_BYTES;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.VolumeMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A dynamic disk, as its private header ({@code PRIVHEAD}) describes it. Its partitions only
 * reserve the space; a volume can cross their boundaries.
 *
 * @param members its partitions of the LDM types
 * @param data the area to which the positions of extents refer
 */
record DynamicDisk(
    List<Member> members, Member whole, String id, String groupId, Area data, Area database) {
  private static final String METADATA_PARTITION = "5808c8aa-7e8f-42e0-85d2-e1e90434cfb3";
  private static final int MBR_HEADER = 6 * SECTOR_BYTES;
  private static final int CHECKSUM = 8;

  /** A range of a disk, in bytes. */
  record Area(long start, long length) {
    long end() {
      return start + length;
    }

    boolean overlaps(Area other) {
      return start < other.end() && other.start < end();
    }
  }

  /** Reads the header of the disk that has these partitions. */
  static DynamicDisk read(List<Member> members) throws IOException {
    Member whole = Objects.requireNonNull(members.getFirst().disk());
    byte[] sector = readHeader(whole.source(), members);
    Fields header = new Fields(sector);
    if (!header.text(8).equals("PRIVHEAD")) {
      throw new MalformedException("LDM", "it has no LDM header");
    }
    // Linux ignores the checksum, so other tools than Windows need not set it.
    long checksum = header.number(4);
    if (checksum != 0 && checksum != checksum(sector)) {
      throw new MalformedException("LDM", "its LDM header is damaged");
    }
    long major = header.number(2);
    long minor = header.number(2);
    if (major != 2 || (minor != 11 && minor != 12)) {
      throw new UnsupportedException(
          "LDM", "LDM version " + major + "." + minor + " is not supported");
    }
    String id = header.skip(32).text(64).toLowerCase(Locale.ROOT);
    String groupId = header.skip(64).text(64).toLowerCase(Locale.ROOT);
    Area data = new Area(header.skip(43).sectors(8), header.sectors(8));
    Area database = new Area(header.sectors(8), header.sectors(8));
    List<Member> sorted =
        members.stream().sorted(Comparator.comparingLong(each -> area(each).start)).toList();
    return new DynamicDisk(sorted, whole, id, groupId, data, database);
  }

  /** On GPT, the header is the last sector of the metadata partition. */
  private static byte[] readHeader(ByteSource disk, List<Member> members) throws IOException {
    long at = MBR_HEADER;
    for (Member each : members) {
      if (partition(each).type().equals(METADATA_PARTITION)) {
        at = area(each).end() - SECTOR_BYTES;
      }
    }
    return Ranges.fits(at, SECTOR_BYTES, disk.size())
        ? disk.read(at, SECTOR_BYTES)
        : new byte[SECTOR_BYTES];
  }

  private static long checksum(byte[] sector) {
    long sum = 0;
    for (int i = 0; i < sector.length; i++) {
      sum += i >= CHECKSUM && i < CHECKSUM + 4 ? 0 : sector[i] & 0xff;
    }
    return sum;
  }

  private static Partition partition(Member member) {
    return Objects.requireNonNull(member.partition());
  }

  private static Area area(Member member) {
    return new Area(partition(member).offset(), partition(member).length());
  }

  private Area area(Database.Extent extent) {
    return new Area(data.start + extent.start(), extent.length());
  }

  /** The names of the partitions that contain an extent of this disk, or else of the first one. */
  List<String> membersOf(Database.Extent extent) {
    List<String> names = new ArrayList<>();
    for (Member each : members) {
      if (area(each).overlaps(area(extent))) {
        names.add(each.name());
      }
    }
    return names.isEmpty() ? List.of(members.getFirst().name()) : names;
  }

  /** Refuses an extent that reaches into space that could belong to something else. */
  VolumeMap map(Database.Extent extent) throws MalformedException, UnsupportedException {
    Area area = area(extent);
    long covered = area.start;
    for (Member each : members) {
      if (area(each).start <= covered) {
        covered = Math.max(covered, area(each).end());
      }
    }
    if (covered < area.end() || area.end() > data.end() || area.overlaps(database)) {
      throw new MalformedException(
          "LDM", "a part of it lies outside the dynamic disk's partitions");
    }
    return whole.map().slice(area.start, area.length);
  }
}
