package io.intarsia.formats.partition.ldm;

import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.ldm.Database.Extent;
import io.intarsia.formats.partition.ldm.Database.Layout;
import io.intarsia.formats.partition.ldm.Database.Plex;
import io.intarsia.formats.partition.ldm.Database.VolumeRecord;
import java.util.Locale;

/** Parses the records of a database. The upper half of a record's type is its revision. */
final class RecordParser {
  private static final int BLANK = 0x00;
  private static final int PLEX = 0x32;
  private static final int EXTENT = 0x33;
  private static final int DISK_WITH_TEXT_UUID = 0x34;
  private static final int DISK_WITH_BINARY_UUID = 0x44;
  private static final int GROUP_WITH_TEXT_UUID = 0x35;
  private static final int GROUP_WITH_BINARY_UUID = 0x45;
  private static final int VOLUME = 0x51;

  private static final int HAS_COLUMN = 0x08;
  private static final int HAS_STRIPES = 0x10;

  private RecordParser() {}

  static void add(Fields record, Database database)
      throws MalformedException, UnsupportedException {
    int flags = record.skip(2).u8();
    int type = record.u8();
    long number = record.skip(4).number();
    String name = record.text();
    switch (type) {
      case VOLUME -> database.volumes().put(number, volume(name, record));
      case PLEX -> database.plexes().put(number, plex(flags, record));
      case EXTENT -> database.extents().put(number, extent(flags, record));
      case DISK_WITH_TEXT_UUID ->
          database.disks().put(number, record.text().toLowerCase(Locale.ROOT));
      case DISK_WITH_BINARY_UUID -> database.disks().put(number, record.binaryUuid());
      case BLANK, GROUP_WITH_TEXT_UUID, GROUP_WITH_BINARY_UUID -> {}
      default ->
          throw new UnsupportedException(
              "LDM", "its database has a record of the unknown type " + type);
    }
  }

  private static VolumeRecord volume(String name, Fields record) throws MalformedException {
    record
        .skip(record.u8())
        .skip(record.u8()); // "gen" or "raid5", and a field that is usually empty
    record.skip(21).skip(record.u8()); // the state and flags, and the number of plexes
    long length = record.skip(16).sectors();
    return new VolumeRecord(name, record.skip(5).binaryUuid(), length);
  }

  private static Plex plex(int flags, Fields record) throws MalformedException {
    String state = record.text();
    Layout layout =
        switch (record.u8()) {
          case 1 -> Layout.STRIPED;
          case 2 -> Layout.CONCATENATED;
          case 3 -> Layout.RAID5;
          default -> throw Fields.damaged("a volume has an unknown layout");
        };
    long extentCount = record.skip(4).number();
    long volume = record.skip(16).number();
    return (flags & HAS_STRIPES) == 0
        ? new Plex(volume, state, layout, extentCount, 0, 0)
        : new Plex(volume, state, layout, extentCount, record.skip(1).sectors(), record.number());
  }

  private static Extent extent(int flags, Fields record) throws MalformedException {
    long start = record.skip(12).sectors(8);
    long offset = record.sectors(8);
    long length = record.sectors();
    long plex = record.number();
    long disk = record.number();
    return new Extent(
        plex, disk, start, length, offset, (flags & HAS_COLUMN) == 0 ? 0 : record.number());
  }
}
