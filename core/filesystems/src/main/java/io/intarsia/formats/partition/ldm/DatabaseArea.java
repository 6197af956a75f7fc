package io.intarsia.formats.partition.ldm;

import static io.intarsia.formats.partition.ldm.Fields.SECTOR_BYTES;
import static io.intarsia.formats.partition.ldm.Fields.damaged;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a disk's copy of the database. A table of contents ({@code TOCBLOCK}) locates a header
 * ({@code VMDB}), which is followed by slots of equal size ({@code VBLK}) that hold the records.
 */
final class DatabaseArea {
  /** The size that Windows gives to the whole area. */
  private static final int MAX_BYTES = 1 << 20;

  private static final int CONTENTS = 2 * SECTOR_BYTES;
  private static final int SLOT_HEADER_BYTES = 16;
  private static final int CONSISTENT = 1;

  private DatabaseArea() {}

  static Database read(DynamicDisk disk) throws IOException {
    byte[] bytes = readConfiguration(disk.whole().source(), disk.database());
    Fields header = new Fields(bytes);
    if (!header.text(4).equals("VMDB")) {
      throw damaged("its header is missing");
    }
    long slotBytes = header.skip(4).number(4);
    long firstSlot = header.number(4);
    long state = header.number(2);
    long major = header.number(2);
    long minor = header.number(2);
    if (major != 4 || minor != 10) {
      throw new UnsupportedException(
          "LDM", "database version " + major + "." + minor + " is not supported");
    }
    if (state != CONSISTENT) {
      throw new UnsupportedException("LDM", "its database is in the middle of an update");
    }
    Database database = new Database(header.text(31), header.skip(64).number(8));
    for (byte[] record : records(bytes, firstSlot, slotBytes)) {
      RecordParser.add(new Fields(record), database);
    }
    if (header.skip(8).number(4) != database.volumes().size()
        || header.number(4) != database.plexes().size()
        || header.number(4) != database.extents().size()
        || header.number(4) != database.disks().size()) {
      throw damaged("records are missing or repeated");
    }
    database.requireDisjointExtents();
    return database;
  }

  private static byte[] readConfiguration(ByteSource disk, DynamicDisk.Area area)
      throws IOException {
    if (!Ranges.fits(area.start(), area.length(), disk.size())
        || area.length() < CONTENTS + SECTOR_BYTES) {
      throw new MalformedException("LDM", "its database lies outside the disk");
    }
    Fields contents = new Fields(disk.read(area.start() + CONTENTS, SECTOR_BYTES));
    if (contents.text(8).equals("TOCBLOCK")) {
      contents.skip(28);
      for (int i = 0; i < 2; i++) {
        String name = contents.text(8);
        long start = contents.skip(2).sectors(8);
        long length = contents.sectors(8);
        contents.skip(8);
        if (name.equals("config")
            && length <= MAX_BYTES
            && Ranges.fits(start, length, area.length())) {
          return disk.read(area.start() + start, (int) length);
        }
      }
    }
    throw damaged("its table of contents is invalid");
  }

  /** Joins the records that take several slots, which can be anywhere and in any order. */
  private static List<byte[]> records(byte[] bytes, long firstSlot, long slotBytes)
      throws MalformedException {
    if (slotBytes < 2 * SLOT_HEADER_BYTES) {
      throw damaged("its slots are too small");
    }
    List<byte[]> records = new ArrayList<>();
    Map<Long, Map<Long, byte[]>> unfinished = new HashMap<>();
    for (long at = firstSlot; at + slotBytes <= bytes.length; at += slotBytes) {
      byte[] slot = Arrays.copyOfRange(bytes, (int) at, (int) (at + slotBytes));
      Fields header = new Fields(slot);
      if (header.number(4) != ('V' << 24 | 'B' << 16 | 'L' << 8 | 'K')) {
        break;
      }
      long record = header.skip(4).number(4);
      long index = header.number(2);
      long count = header.number(2);
      if (count == 0) {
        continue;
      }
      Map<Long, byte[]> parts = unfinished.computeIfAbsent(record, _ -> new HashMap<>());
      parts.put(index, slot);
      if (parts.size() == count) {
        records.add(join(parts));
        unfinished.remove(record);
      }
    }
    return records;
  }

  private static byte[] join(Map<Long, byte[]> slots) throws MalformedException {
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    for (long index = 0; index < slots.size(); index++) {
      byte[] slot = slots.get(index);
      if (slot == null) {
        throw damaged("a part of a record is missing");
      }
      record.write(slot, SLOT_HEADER_BYTES, slot.length - SLOT_HEADER_BYTES);
    }
    return record.toByteArray();
  }
}
