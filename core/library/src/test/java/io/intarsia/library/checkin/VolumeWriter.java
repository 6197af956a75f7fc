package io.intarsia.library.checkin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.bytes.Zeros;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Wraps a device's bytes in a container, and returns the devices below it. Sizes are multiples of
 * {@link #UNIT}. The readers are compared with the real tools in {@code RealVolumesTest}.
 */
@SuppressWarnings("ByteBufferBackingArray") // all buffers come from ByteBuffer.allocate
final class VolumeWriter {
  /** The size of an extent, a stripe and a thin chunk. */
  static final int UNIT = 64 << 10;

  private final Random random;
  private int containers;
  private boolean hasOneGroupName;

  VolumeWriter(Random random) {
    this.random = random;
  }

  /** Calls all further volume groups {@code vg0}. */
  VolumeWriter withOneGroupName() {
    hasOneGroupName = true;
    return this;
  }

  private static ByteBuffer buffer(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] text(String text) {
    return text.getBytes(ISO_8859_1);
  }

  static byte[] join(byte[]... parts) {
    ByteBuffer all = buffer(Arrays.stream(parts).mapToInt(part -> part.length).sum());
    Arrays.stream(parts).forEach(all::put);
    return all.array();
  }

  /** The two columns of a stripe set. */
  static List<byte[]> stripes(byte[] data) {
    int size = Math.ceilDiv(data.length, 2 * UNIT) * UNIT;
    List<byte[]> columns = List.of(new byte[size], new byte[size]);
    for (int i = 0; i < data.length / UNIT; i++) {
      System.arraycopy(data, i * UNIT, columns.get(i % 2), i / 2 * UNIT, UNIT);
    }
    return columns;
  }

  /** An MBR with one partition. */
  static byte[] table(int type, byte[] data) {
    ByteBuffer head =
        buffer(UNIT).put(450, (byte) type).putInt(454, UNIT / 512).putInt(458, data.length / 512);
    return join(head.putShort(510, (short) 0xAA55).array(), data);
  }

  /** Appends a unit that has a magic number at the given distance from its end. */
  static byte[] trailer(byte[] data, int fromEnd, String magic) {
    return join(data, buffer(UNIT).put(UNIT - fromEnd, text(magic)).array());
  }

  /** An md array with a random metadata version. The first member may have missed updates. */
  List<byte[]> md(int level, List<byte[]> members, boolean isFirstStale) {
    int number = ++containers;
    int version = random.nextInt(4);
    List<byte[]> devices = new ArrayList<>();
    for (byte[] data : members) {
      int events = isFirstStale && devices.isEmpty() ? 5 : 9;
      ByteBuffer unit = buffer(UNIT);
      int at = List.of(0, UNIT - 8192, 0, 4096).get(version);
      ByteBuffer block = unit.slice(at, 4096).order(ByteOrder.LITTLE_ENDIAN).putInt(0, 0xA92B4EFC);
      if (version == 0) {
        block
            .putInt(8, 90)
            .putInt(20, number)
            .putInt(28, level)
            .putInt(32, data.length / 1024)
            .putInt(44, number);
        block
            .putInt(156, events)
            .putInt(528, 6)
            .putInt(652, 1)
            .putInt(656, 6)
            .putInt(3968, devices.size());
      } else {
        block
            .putInt(4, 1)
            .putInt(16, number)
            .put(32, text("host:" + number))
            .putInt(72, level)
            .putLong(80, data.length / 512);
        block.putLong(128, version == 1 ? 0 : UNIT / 512).putLong(136, data.length / 512);
        block
            .putLong(144, ((version == 1 ? data.length : 0) + at) / 512)
            .putInt(160, devices.size());
        block.putLong(200, events).putInt(220, 2).putShort(258, (short) 1);
      }
      long sum =
          IntStream.range(0, 1024)
              .mapToLong(i -> Integer.toUnsignedLong(block.getInt(4 * i)))
              .sum();
      block.putInt(version == 0 ? 152 : 216, (int) (sum + (sum >>> 32)));
      devices.add(version <= 1 ? join(data, unit.array()) : join(unit.array(), data));
    }
    return devices;
  }

  /** A volume in two segments, in reverse order on one physical volume or spread over two. */
  List<byte[]> linear(byte[] data) {
    int extents = data.length / UNIT;
    int first = 1 + random.nextInt(extents - 1);
    byte[] head = Arrays.copyOf(data, first * UNIT);
    byte[] tail = Arrays.copyOfRange(data, first * UNIT, data.length);
    boolean spans = random.nextBoolean();
    String volume =
        volume(
            "lv",
            true,
            spans ? on(0, first, 1, 0) : on(0, first, 0, extents - first),
            on(first, extents - first, 0, 0));
    return group(volume, spans ? List.of(tail, head) : List.of(join(tail, head)));
  }

  List<byte[]> striped(byte[] data) {
    List<byte[]> columns = stripes(data);
    String rest = "stripe_size = 128 stripes = [\"pv0\", 0, \"pv1\", 0]";
    return group(
        volume("lv", true, segment(0, 2 * columns.getFirst().length / UNIT, "striped", rest)),
        columns);
  }

  /** A linear volume with a snapshot, which shows all blocks that were not overwritten since. */
  List<byte[]> origin(byte[] data) {
    int extents = data.length / UNIT;
    String snapshot = segment(0, extents, "snapshot", "origin = \"lv\" cow_store = \"before\"");
    return group(
        volume("lv", true, on(0, extents, 0, 1))
            + volume("before", true, on(0, 1, 0, 0))
            + volume("snapshot0", true, snapshot),
        List.of(join(buffer(UNIT).put(text("SnAp")).array(), data)));
  }

  List<byte[]> raid1(List<byte[]> images, boolean isFirstStale) {
    int extents = images.getFirst().length / UNIT;
    StringBuilder volumes =
        new StringBuilder(
            volume(
                "lv",
                true,
                segment(0, extents, "raid1", "raids = [\"m0\", \"i0\", \"m1\", \"i1\"]")));
    List<byte[]> devices = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      volumes
          .append(volume("m" + i, false, on(0, 1, i, 0)))
          .append(volume("i" + i, false, on(0, extents, i, 1)));
      ByteBuffer block =
          buffer(UNIT)
              .put(text("DmRd"))
              .putLong(16, isFirstStale && i == 0 ? 5 : 9)
              .putLong(32, -1)
              .putInt(48, 1);
      devices.add(join(block.array(), images.get(i)));
    }
    return group(volumes.toString(), devices);
  }

  /** A pool with shuffled chunks, and a device for each content. One of them is the volume. */
  List<byte[]> thin(List<byte[]> contents, int chosen) {
    int chunks = contents.getFirst().length / UNIT;
    List<Integer> slots =
        new ArrayList<>(IntStream.range(0, chunks * contents.size()).boxed().toList());
    Collections.shuffle(slots, random);
    ByteBuffer metadata =
        buffer(UNIT).putLong(32, 27_022_010).putLong(320, 1).putInt(336, UNIT / 512);
    ByteBuffer pool = buffer(slots.size() * UNIT);
    for (int device = 0; device < contents.size(); device++) {
      addEntry(metadata, 1, device, 2L + device);
      for (int chunk = 0; chunk < chunks; chunk++) {
        long slot = slots.removeLast();
        if (!Zeros.isZero(contents.get(device), chunk * UNIT, UNIT)) {
          pool.put((int) slot * UNIT, contents.get(device), chunk * UNIT, UNIT);
          addEntry(metadata, 2 + device, chunk, slot << 24);
        }
      }
    }
    for (int block = 0; block < 2 + contents.size(); block++) {
      CRC32C crc = new CRC32C();
      crc.update(metadata.array(), block * 4096 + 4, 4092);
      metadata.putInt(block * 4096, ~(int) crc.getValue() ^ (block == 0 ? 160_774 : 121_107));
    }
    int extents = pool.capacity() / UNIT;
    String volumes =
        volume("lv", true, segment(0, chunks, "thin", "thin_pool = \"pool\" device_id = " + chosen))
            + volume(
                "pool", true, segment(0, extents, "thin-pool", "metadata = \"m\" pool = \"d\""))
            + volume("m", false, on(0, 1, 0, 0))
            + volume("d", false, on(0, extents, 0, 1));
    return group(volumes, List.of(join(metadata.array(), pool.array())));
  }

  private static void addEntry(ByteBuffer metadata, int leaf, long key, long value) {
    int at = leaf * 4096;
    int count = metadata.getInt(at + 16);
    metadata
        .putInt(at + 4, 2)
        .putLong(at + 8, leaf)
        .putInt(at + 16, count + 1)
        .putInt(at + 20, 252)
        .putInt(at + 24, 8);
    metadata.putLong(at + 32 + 8 * count, key).putLong(at + 32 + 8 * (252 + count), value);
  }

  private static String segment(int start, int extents, String type, String rest) {
    return "start_extent = %d extent_count = %d type = \"%s\" %s"
        .formatted(start, extents, type, rest);
  }

  private static String on(int start, int extents, int device, int firstExtent) {
    return segment(
        start, extents, "striped", "stripes = [\"pv%d\", %d]".formatted(device, firstExtent));
  }

  private static String volume(String name, boolean isVisible, String... segments) {
    StringBuilder text = new StringBuilder();
    text.append(
        "%s { id = \"%s\" status = [\"%s\"] segment_count = %d "
            .formatted(name, name, isVisible ? "VISIBLE" : "READ", segments.length));
    for (int i = 0; i < segments.length; i++) {
      text.append("segment%d { %s } ".formatted(i + 1, segments[i]));
    }
    return text.append("} ").toString();
  }

  /** Puts a label and the group's metadata in front of each physical volume's extents. */
  private List<byte[]> group(String volumes, List<byte[]> extents) {
    int number = ++containers;
    StringBuilder physical = new StringBuilder();
    for (int i = 0; i < extents.size(); i++) {
      physical.append("pv%d { id = \"%016d%016d\" pe_start = 128 } ".formatted(i, number, i));
    }
    byte[] text =
        text(
            "vg%d { id = \"%d\" seqno = 1 extent_size = 128 physical_volumes { %s} logical_volumes { %s} }"
                .formatted(hasOneGroupName ? 0 : number, number, physical, volumes));
    List<byte[]> devices = new ArrayList<>();
    for (byte[] data : extents) {
      ByteBuffer pv = buffer(UNIT);
      pv.put(512, text("LABELONE")).putLong(520, 1).putInt(532, 32).put(536, text("LVM2 001"));
      pv.put(544, text("%016d%016d".formatted(number, devices.size())))
          .putLong(576, UNIT + data.length)
          .putLong(584, UNIT);
      pv.putLong(616, 4096).putLong(624, 16384).putInt(528, lvmCrc(pv.array(), 532, 1024));
      pv.put(4100, text(" LVM2 x[5A%r0N*>")).putInt(4116, 1).putLong(4120, 4096);
      pv.putLong(4128, 16384).putLong(4136, 512).putLong(4144, text.length).put(4608, text);
      pv.putInt(4152, lvmCrc(text, 0, text.length)).putInt(4096, lvmCrc(pv.array(), 4100, 4608));
      devices.add(join(pv.array(), data));
    }
    return devices;
  }

  static int lvmCrc(byte[] bytes, int from, int to) {
    int crc = 0xF597A6CF;
    for (int i = from; i < to; i++) {
      crc ^= bytes[i] & 0xFF;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc >>> 1) ^ ((crc & 1) == 0 ? 0 : 0xEDB88320);
      }
    }
    return crc;
  }
}
