package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystemChanges.InodeVisitor;
import io.intarsia.formats.filesystem.InodeTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The MFT records of two states of a volume. An extension record counts as part of its base record.
 * The current MFT must {@linkplain Mft#continues continue} the earlier one.
 *
 * <p>On a dirty volume, records, indexes and the bitmap may each lag behind the others. Windows
 * writes them within seconds, so that the same two do not disagree in both states.
 */
final class NtfsInodeTable implements InodeTable {
  private static final int RECORDS_PER_GROUP = 64;
  private static final long UNUSED = -1;

  private final Mft now;
  private final Mft before;
  private final RangeList changed;
  private final ChangedLinks links;
  private final boolean isConsistent;

  /** The files whose records differ, once {@link #differing} has run. */
  private final Set<Long> differing = new TreeSet<>();

  /** The numbers of those records, and of unused ones that differ. */
  private final BitSet rewritten = new BitSet();

  /** A dirty volume is not consistent, since the log is not replayed. */
  NtfsInodeTable(Mft now, Mft before, RangeList changed, ChangedLinks links, boolean isConsistent) {
    this.now = now;
    this.before = before;
    this.changed = changed;
    this.links = links;
    this.isConsistent = isConsistent;
  }

  @Override
  public boolean isConsistent() {
    return isConsistent;
  }

  @Override
  public RangeList ranges() {
    return changed;
  }

  @Override
  public int groups() {
    return (int) Math.ceilDiv(before.count(), RECORDS_PER_GROUP);
  }

  @Override
  public int groupSize() {
    return RECORDS_PER_GROUP;
  }

  @Override
  public int group(long inode) {
    return (int) Math.min(groups() - 1, inode / RECORDS_PER_GROUP);
  }

  @Override
  public void differing(InodeVisitor visitor) throws IOException {
    differingRecords(visitor);
    likelyOwners(visitor);
    links.visitIndexed(now, visitor);
    if (!isConsistent) {
      links.visitIndexed(before, visitor);
    }
  }

  /**
   * Visits the system files and parent directories that had a changed range, which saves a scan. An
   * index repeats the sizes and times of its files, and so changes without its own record.
   */
  private void likelyOwners(InodeVisitor visitor) throws IOException {
    Set<Long> candidates = new TreeSet<>();
    for (long number = 0; number < FIRST_USER_RECORD; number++) {
      candidates.add(number);
    }
    for (long inode : differing) {
      parents(
          inode,
          parent -> {
            if (candidates.size() < MAX_CHANGED && !differing.contains(parent)) {
              candidates.add(parent);
            }
          });
    }
    for (long number : candidates) {
      now.pin(number);
      // Reading the stored record would decompress its frame again.
      before.pin(number, number >= now.count() || rewritten.get((int) number) ? before : now);
      RangeList owned = ranges(before, number);
      for (int i = 0; i < owned.count(); i++) {
        if (changed.overlaps(owned.from(i), owned.to(i))) {
          visitor.inode(number);
          break;
        }
      }
    }
  }

  private void differingRecords(InodeVisitor visitor) throws IOException {
    int size = now.volume().boot().recordSize();
    RangeCollector inMft = new RangeCollector();
    inMft.add(now.offsetsOf(changed));
    inMft.add(before.initializedBytes(), now.initializedBytes());
    inMft
        .list()
        .widened(size)
        .visit(
            0,
            now.count() * size,
            (from, to) -> {
              for (long number = from / size; number < to / size; number++) {
                compare(number, visitor);
              }
            });
  }

  private void compare(long number, InodeVisitor visitor) throws IOException {
    byte[] record = now.raw(number, 1);
    byte[] old = number < before.count() ? before.raw(number, 1) : new byte[record.length];
    if (!Arrays.equals(record, old)) {
      rewritten.set((int) number);
      now.pin(number);
      before.pin(number);
      for (long owner : new long[] {owner(number, record), owner(number, old)}) {
        if (owner != UNUSED) {
          visitor.inode(owner);
          differing.add(owner);
        }
      }
    }
  }

  /** The base record of the file that uses a record. */
  private static long owner(long number, byte[] record) {
    if (LittleEndian.i32(record, RECORD_MAGIC) != MAGIC_FILE
        || (LittleEndian.u16(record, FILE_FLAGS) & FILE_IN_USE) == 0) {
      return UNUSED;
    }
    long base = LittleEndian.i64(record, FILE_BASE_REFERENCE);
    return base == 0 ? number : base & REFERENCE_MASK;
  }

  @Override
  public void exclusiveRanges(long inode, RangeList.Visitor visitor) throws IOException {
    RangeList owned = ranges(now, inode);
    if (!isConsistent) {
      owned = owned.without(owned.without(ranges(before, inode)));
    }
    owned.visit(0, Long.MAX_VALUE, visitor);
  }

  private static RangeList ranges(Mft mft, long inode) throws IOException {
    RangeCollector ranges = new RangeCollector();
    for (Attribute attribute : attributes(mft, inode)) {
      visitRanges(mft.volume(), attribute, ranges::add);
    }
    return ranges.list();
  }

  /** None if the file does not exist, or is damaged. */
  private static List<Attribute> attributes(Mft mft, long number) throws IOException {
    try {
      return FileRecord.read(mft, number).attributes();
    } catch (MalformedException e) {
      return List.of();
    }
  }

  private static void visitRanges(Volume volume, Attribute attribute, RangeList.Visitor visitor)
      throws IOException {
    if (attribute.isResident()) {
      return;
    }
    Runs runs = Runs.ofPiece(volume, attribute);
    for (int run = 0; run < runs.count(); run++) {
      if (runs.lcn(run) != Runs.SPARSE) {
        long start = runs.lcn(run) * volume.clusterSize();
        visitor.range(start, start + runs.length(run) * volume.clusterSize());
      }
    }
  }

  /** The volume's own structures are files, which the search finds in the first group. */
  @Override
  public RangeList withoutUnowned(RangeList ranges) throws IOException {
    if (isConsistent) {
      return withoutFree(now, ranges);
    }
    RangeCollector unexplained = new RangeCollector();
    for (Mft mft : List.of(now, before)) {
      RangeCollector owned = new RangeCollector();
      for (long inode : differing) {
        owned.add(ranges(mft, inode));
      }
      unexplained.add(withoutFree(mft, ranges.without(owned.list())));
    }
    return unexplained.list();
  }

  private static RangeList withoutFree(Mft mft, RangeList ranges) throws IOException {
    long clusterSize = mft.volume().clusterSize();
    long end = mft.volume().boot().clusters() * clusterSize;
    ClusterBitmap bitmap = ClusterBitmap.read(mft);
    RangeList free = new RangeList();
    ranges
        .widened(clusterSize)
        .visit(
            0,
            end,
            (from, to) ->
                bitmap.visitFree(
                    from / clusterSize, to / clusterSize, (at, bytes) -> free.add(at, at + bytes)));
    return ranges.slice(0, end).without(free);
  }

  @Override
  public void scan(int group, Scanner scanner) throws IOException {
    long first = (long) group * RECORDS_PER_GROUP;
    long end = Math.min(before.count(), first + RECORDS_PER_GROUP);
    int size = before.volume().boot().recordSize();
    byte[] records = before.raw(first, (int) (end - first));
    for (long number = first; number < end; number++) {
      int offset = (int) (number - first) * size;
      byte[] record = Arrays.copyOfRange(records, offset, offset + size);
      long owner = owner(number, record);
      // A torn record belongs to no listed file, because the earlier listing had no problems.
      if (owner == UNUSED || Fixups.apply(record, MAGIC_FILE) != null) {
        continue;
      }
      for (Attribute attribute : FileRecord.attributesOf(before.volume(), record, number)) {
        visitRanges(before.volume(), attribute, (from, to) -> scanner.range(owner, from, to));
      }
      if (owner == number && (LittleEndian.u16(record, FILE_FLAGS) & FILE_IS_DIRECTORY) != 0) {
        scanner.directory(number);
      }
    }
  }

  /** Includes the earlier parents, which may still refer to a record that was destroyed. */
  @Override
  public long parents(long inode, InodeVisitor visitor) throws IOException {
    for (Mft mft : List.of(now, before)) {
      for (Attribute attribute : attributes(mft, inode)) {
        if (attribute.type() == TYPE_FILE_NAME
            && attribute.isResident()
            && attribute.valueLength() >= NAME_CHARS) {
          visitor.inode(LittleEndian.i64(attribute.value(), NAME_PARENT) & REFERENCE_MASK);
        }
      }
    }
    return 0;
  }
}
