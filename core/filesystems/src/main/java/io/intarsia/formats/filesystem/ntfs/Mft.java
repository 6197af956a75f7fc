package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PageCache;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.work.Budget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The records of the master file table, which is a file that its own first record describes. */
final class Mft {
  /** Adjacent records are read together. */
  private static final int GROUP_BYTES = 16 << 10;

  private static final int MAX_CACHE_BYTES = 16 << 20;
  private static final int MAX_PINNED_BYTES = Budget.scaled(16 << 20);

  /** $MFTMirr holds the first records a second time. */
  private static final int MIRRORED = 4;

  private final Volume volume;
  private final int recordSize;
  private final Runs runs;
  private final PageCache groups;

  /** Records that a comparison needs many times. Their groups would not fit into the cache. */
  private final Map<Long, byte[]> pinned = new ConcurrentHashMap<>();

  private final int groupBytes;
  private ByteSource content;
  private boolean mirrorUsed;

  private Mft(Volume volume, Runs runs, ByteSource content) {
    this.volume = volume;
    this.recordSize = volume.boot().recordSize();
    this.runs = runs;
    this.content = content;
    this.groupBytes = Math.max(GROUP_BYTES, recordSize);
    this.groups = new PageCache(MAX_CACHE_BYTES / groupBytes);
  }

  /** Reads the first record and its extension records. */
  static Mft open(Volume volume) throws IOException {
    byte[] record = new byte[volume.boot().recordSize()];
    boolean mirrored = readFirst(volume, record) != null;
    List<Attribute> attributes = FileRecord.attributesOf(volume, record, RECORD_MFT);
    Attribute data = FileRecord.find(attributes, TYPE_DATA, Attribute.NO_NAME);
    if (data == null || data.isResident()) {
      throw volume.malformed("$MFT: its first record has no runs");
    }
    Stream.checkSizes(volume, data);
    Runs runs = new Runs(volume);
    runs.append(data);
    Mft mft = new Mft(volume, runs, contentOf(volume, runs, data));
    mft.mirrorUsed = mirrored;
    Attribute list = FileRecord.find(attributes, TYPE_ATTRIBUTE_LIST, Attribute.NO_NAME);
    if (list != null) {
      mft.extend(list, data);
    }
    return mft;
  }

  /** The problem with the first record if its mirror was read instead; otherwise null. */
  private static @Nullable String readFirst(Volume volume, byte[] record) throws IOException {
    BootSector boot = volume.boot();
    String damage = readAt(volume, boot.mftCluster() * boot.clusterSize(), record);
    if (damage != null && readMirror(volume, RECORD_MFT, record) != null) {
      throw volume.malformed("record 0 of $MFT and its copy: " + damage);
    }
    return damage;
  }

  private static @Nullable String readMirror(Volume volume, long number, byte[] record)
      throws IOException {
    BootSector boot = volume.boot();
    long mirror = boot.mirrorCluster() * boot.clusterSize();
    return readAt(volume, mirror + number * record.length, record);
  }

  private static @Nullable String readAt(Volume volume, long offset, byte[] record)
      throws IOException {
    if (!Ranges.fits(offset, record.length, volume.source().size())) {
      return "beyond the end of the device";
    }
    volume.pages().read(offset, record, 0, record.length);
    return Fixups.apply(record, MAGIC_FILE);
  }

  private static ByteSource contentOf(Volume volume, Runs runs, Attribute data) {
    long known = Math.min(data.dataSize(), runs.end() * volume.clusterSize());
    long initialized = Math.min(data.initializedSize(), known);
    return new RunContent(volume.pages(), "$MFT", runs, volume.clusterSize(), known, initialized);
  }

  /** Each further extent of the run list is in a record that the earlier extents map. */
  private void extend(Attribute list, Attribute data) throws IOException {
    List<AttributeList.Entry> rest = new ArrayList<>();
    for (AttributeList.Entry entry : AttributeList.read(volume, list)) {
      if (entry.type() == TYPE_DATA && !entry.named() && entry.lowestVcn() > 0) {
        rest.add(entry);
      }
    }
    for (AttributeList.Entry entry : rest) {
      byte[] record = record(entry.record());
      for (Attribute piece : FileRecord.attributesOf(volume, record, entry.record())) {
        boolean next = piece.is(TYPE_DATA, Attribute.NO_NAME) && piece.lowestVcn() == runs.end();
        if (next && !piece.isResident()) {
          runs.append(piece);
        }
      }
      content = contentOf(volume, runs, data);
    }
    if (runs.end() * volume.clusterSize() < data.dataSize()) {
      throw volume.malformed("$MFT: run list is too short");
    }
  }

  Volume volume() {
    return volume;
  }

  /** Number of records, in use or not. */
  long count() {
    return content.size() / recordSize;
  }

  /** The bytes of the MFT that are read from the disk; later records are blank. */
  long initializedBytes() throws IOException {
    return content.nextHole(0);
  }

  /** Whether the records of an earlier state are still in the same clusters. */
  boolean continues(Mft earlier) throws IOException {
    int last = earlier.runs.count() - 1;
    boolean continues =
        last >= 0
            && runs.count() > last
            && runs.allocated() == runs.end()
            && runs.end(last) >= earlier.runs.end(last)
            && initializedBytes() >= earlier.initializedBytes();
    for (int run = 0; continues && run <= last; run++) {
      continues =
          runs.lcn(run) == earlier.runs.lcn(run) && runs.start(run) == earlier.runs.start(run);
    }
    return continues;
  }

  /** The parts of the MFT within the given ranges of the volume, as byte offsets in the MFT. */
  RangeList offsetsOf(RangeList ranges) throws IOException {
    RangeList offsets = new RangeList();
    long clusterSize = volume.clusterSize();
    for (int run = 0; run < runs.count(); run++) {
      long start = runs.lcn(run) * clusterSize;
      long shift = runs.start(run) * clusterSize - start;
      ranges.visit(
          start,
          start + runs.length(run) * clusterSize,
          (from, to) -> offsets.add(from + shift, to + shift));
    }
    return offsets;
  }

  /** Whether the first record was damaged, so that its copy was taken. */
  boolean mirrorUsed() {
    return mirrorUsed;
  }

  /** A record, in use or not, with its update sequence verified, in a new array. */
  byte[] record(long number) throws IOException {
    if (number < 0 || number >= count()) {
      throw volume.malformed("record " + number + " of $MFT does not exist");
    }
    byte[] record = raw(number);
    String damage = Fixups.apply(record, MAGIC_FILE);
    if (damage != null && number < MIRRORED) {
      damage = readMirror(volume, number, record);
    }
    if (damage != null) {
      throw volume.malformed("record " + number + " of $MFT: " + damage);
    }
    return record;
  }

  /** Whether a record has no magic because it was never used. */
  boolean isBlank(long number) throws IOException {
    return LittleEndian.i32(raw(number), RECORD_MAGIC) == 0;
  }

  /** Consecutive records as they are on disk. They are not cached, since a scan reads them once. */
  byte[] raw(long first, int count) throws IOException {
    return content.read(first * recordSize, count * recordSize);
  }

  /** Keeps a record, if it exists and there is room, without reading the rest of its group. */
  void pin(long number) throws IOException {
    pin(number, this);
  }

  /** Likewise, but reads it from a state in which it is the same. */
  void pin(long number, Mft source) throws IOException {
    if (number < count() && pinned.size() < MAX_PINNED_BYTES / recordSize && !isPinned(number)) {
      pinned.put(number, source.raw(number, 1));
    }
  }

  boolean isPinned(long number) {
    return !pinned.isEmpty() && pinned.containsKey(number);
  }

  /** A record that exists, as it is on disk, in a new array. */
  byte[] raw(long number) throws IOException {
    byte[] known = pinned.isEmpty() ? null : pinned.get(number);
    if (known != null) {
      return known.clone();
    }
    long offset = number * recordSize;
    long group = offset / groupBytes;
    long start = group * groupBytes;
    int length = (int) Math.min(groupBytes, content.size() - start);
    byte[] bytes = groups.get(group, () -> content.read(start, length));
    byte[] record = new byte[recordSize];
    System.arraycopy(bytes, (int) (offset % groupBytes), record, 0, recordSize);
    return record;
  }
}
