package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.Absence;
import io.intarsia.formats.filesystem.AbsentDataException;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.InodeTable;
import io.intarsia.formats.filesystem.Omission;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An ext2, ext3 or ext4 file system, with its journal replayed. */
public final class Ext4FileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("ext4/4", Superblock::recognises, Ext4FileSystem::open);

  private static final int MAX_PREFETCHED_BLOCKS = 8;

  private final Volume volume;
  private final Volume stored;
  private final JournalReplay replay;

  private Ext4FileSystem(Volume volume, Volume stored, JournalReplay replay, List<String> notes) {
    super(
        volume.superblock().features().type(),
        volume.superblock().uuidText(),
        volume.superblock().label(),
        volume.blockSize(),
        notes);
    this.volume = volume;
    this.stored = stored;
    this.replay = replay;
  }

  /** Replays the journal in memory if needed. If that fails, reads without it and adds a note. */
  private static Ext4FileSystem open(ByteSource source) throws IOException {
    Volume stored = new Volume(source, Superblock.read(source));
    JournalReplay replay = JournalReplay.of(stored);
    List<String> notes = new ArrayList<>(replay.notes());
    Volume volume = stored;
    if (replay.overlay() != null) {
      volume = new Volume(replay.overlay(), replayedSuperblock(replay.overlay(), stored, notes));
    }
    describe(volume, notes);
    return new Ext4FileSystem(volume, stored, replay, List.copyOf(notes));
  }

  /** Linux also keeps using the superblock that it read first. */
  private static Superblock replayedSuperblock(
      ByteSource overlay, Volume stored, List<String> notes) throws IOException {
    try {
      Superblock replayed = Superblock.read(overlay);
      if (replayed.blockSize() == stored.blockSize() && replayed.checksumIsValid()) {
        return replayed;
      }
      notes.add("The journal's superblock was ignored: wrong block size or checksum.");
    } catch (MalformedException | UnsupportedException e) {
      notes.add("The journal's superblock was ignored: " + e.getMessage() + ".");
    }
    return stored.superblock();
  }

  private static boolean isTruncated(Volume volume) {
    return !volume.holds(0, volume.superblock().blocksCount());
  }

  private static void describe(Volume volume, List<String> notes) {
    Superblock superblock = volume.superblock();
    if (isTruncated(volume)) {
      notes.add("The file system is larger than its source; what lies beyond cannot be read.");
    }
    if ((superblock.state() & STATE_ERRORS) != 0) {
      notes.add("The file system is marked as having errors.");
    }
  }

  @Override
  public List<String> notes() {
    List<String> all = new ArrayList<>(super.notes());
    String wrong = volume.wrongChecksums().note();
    if (wrong != null) {
      all.add(wrong);
    }
    return List.copyOf(all);
  }

  @Override
  public boolean hasUnappliedChanges() {
    return !replay.isComplete();
  }

  @Override
  public boolean isTruncated() {
    return isTruncated(volume);
  }

  /** The superblock's count is stale while the file system is mounted. */
  @Override
  public long usedInodes() throws IOException {
    long used = volume.superblock().inodesCount();
    for (long group = 0; group < volume.superblock().groups(); group++) {
      used -= GroupDescriptor.freeInodes(volume.rawDescriptor(group));
    }
    return Math.max(0, used);
  }

  @Override
  public Inode root() throws IOException {
    return volume.requireRoot(inode(ROOT_INO));
  }

  @Override
  public Inode inode(long number) throws IOException {
    RawInode inode = volume.namedInode(number);
    FileType type = inode.type();
    if (type == null) {
      throw volume.malformed("inode " + number + ": unknown type");
    }
    if (inode.size() < 0) {
      throw volume.malformed("inode " + number + ": invalid size");
    }
    return inode.toInode(type);
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    new DirectoryReader(volume, raw(directory, FileType.DIRECTORY), visitor).list();
  }

  @Override
  public @Nullable Omission omission(Inode inode) throws IOException {
    return inode.type() == FileType.DIRECTORY && raw(inode, FileType.DIRECTORY).has(FLAG_ENCRYPT)
        ? Omission.NAMES
        : null;
  }

  @Override
  public void prefetch(Inode directory) {
    int[] left = {MAX_PREFETCHED_BLOCKS};
    InodeBlocks.Visitor load =
        (first, count, _) -> {
          for (int i = 0; i < count && left[0]-- > 0; i++) {
            volume.block(first + i, "directory block");
          }
        };
    try {
      RawInode inode = raw(directory, FileType.DIRECTORY);
      // A deeper tree is rare, and a malicious one could keep this busy for long.
      if (LittleEndian.u16(inode.bytes(), I_BLOCK + EH_DEPTH) == 0) {
        new InodeBlocks(volume).visit(inode.bytes(), 0, load);
      }
    } catch (IOException | RuntimeException e) {
      // The listing reports it.
    }
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    RawInode inode = readable(file);
    if (inode.has(FLAG_INLINE_DATA)) {
      int length = InlineData.stored(volume, inode).length;
      if (length > 0) {
        visitor.extent(new Extent(0, length, Extent.Kind.ELSEWHERE, -1));
      }
      return;
    }
    FileMap.visit(
        volume,
        inode,
        new FileExtents(volume.blockSize(), inode.size(), replay.overlay(), visitor));
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    RawInode inode = readable(file);
    return inode.has(FLAG_INLINE_DATA)
        ? InlineData.open(volume, inode)
        : FileExtents.open(volume, inode);
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    RawInode inode = raw(link, FileType.SYMLINK);
    if (inode.size() == 0 || inode.size() > blockSize()) {
      throw volume.malformed("inode " + inode.number() + ": invalid symlink length");
    }
    if (inode.has(FLAG_ENCRYPT)) {
      return new byte[0];
    }
    int length = (int) inode.size();
    boolean inInode =
        length < I_BLOCK_LENGTH && !inode.has(FLAG_INLINE_DATA) && !inode.has(FLAG_EXTENTS);
    return inInode
        ? Arrays.copyOfRange(inode.bytes(), I_BLOCK, I_BLOCK + length)
        : longTarget(inode, length);
  }

  private byte[] longTarget(RawInode inode, int length) throws IOException {
    if (!inode.has(FLAG_INLINE_DATA)) {
      return FileExtents.open(volume, inode).read(0, length);
    }
    byte[] target = InlineData.stored(volume, inode);
    if (target.length < length) {
      throw volume.malformed("inode " + inode.number() + ": invalid symlink length");
    }
    return target;
  }

  @Override
  public int locks(Inode inode) throws IOException {
    return volume.namedInode(inode.number()).flags() & (IMMUTABLE | APPEND_ONLY);
  }

  @Override
  public List<Xattr> xattrs(Inode inode) throws IOException {
    return new XattrReader(volume, volume.namedInode(inode.number())).list();
  }

  @Override
  protected SpaceMap spaceMap() {
    return new AllocationMap(volume, stored, replay);
  }

  @Override
  protected boolean hasDataChecksums(Inode file) throws IOException {
    return raw(file, FileType.FILE).has(FLAG_VERITY);
  }

  @Override
  public @Nullable InodeTable inodesSince(FileSystem earlier, RangeList changed)
      throws IOException {
    if (!(earlier instanceof Ext4FileSystem before)
        || !Ext4InodeTable.isComparable(volume, before.volume)) {
      return null;
    }
    volume.ignoreFreeInodeChecksums();
    before.volume.loadOnlyBlocks();
    RangeCollector all = new RangeCollector();
    all.add(changed);
    Overlay overlay = replay.overlay();
    Overlay oldOverlay = before.replay.overlay();
    if (overlay != null && oldOverlay != null && journalExtents().equals(before.journalExtents())) {
      RangeList rewritten = inJournal(changed);
      overlay.addDiffering(
          oldOverlay, block -> overlay.hasSameCopy(block, oldOverlay, rewritten), all);
    } else {
      addReplayed(all);
      before.addReplayed(all);
    }
    RangeCollector current = new RangeCollector();
    current.add(changed);
    addReplayed(current);
    RangeList ranges = all.list();
    RangeList same = before.writtenBack(ranges.without(current.list()));
    return new Ext4InodeTable(volume, before.volume, ranges.without(same));
  }

  /** Those of these replayed ranges that were on the disk already, as most of a journal is. */
  private RangeList writtenBack(RangeList replayed) throws IOException {
    RangeList same = new RangeList();
    replayed.visit(
        0,
        stored.source().size(),
        (from, to) -> {
          for (long at = from; at < to; at += blockSize()) {
            int length = (int) Math.min(blockSize(), to - at);
            if (Arrays.equals(volume.source().read(at, length), stored.source().read(at, length))) {
              same.add(at, at + length);
            }
          }
        });
    return same;
  }

  private List<Extent> journalExtents() throws IOException {
    RawInode journal = stored.inode(stored.superblock().journalInode());
    List<Extent> extents = new ArrayList<>();
    FileMap.visit(
        stored, journal, new FileExtents(blockSize(), journal.size(), null, extents::add));
    return extents;
  }

  /** Translates ranges of the source to offsets in the journal. */
  private RangeList inJournal(RangeList ranges) throws IOException {
    RangeCollector offsets = new RangeCollector();
    for (Extent extent : journalExtents()) {
      long shift = extent.fileOffset() - extent.diskOffset();
      if (extent.kind() == Extent.Kind.PLAIN) {
        ranges.visit(
            extent.diskOffset(),
            extent.diskOffset() + extent.length(),
            (from, to) -> offsets.add(from + shift, to + shift));
      }
    }
    return offsets.list();
  }

  private void addReplayed(RangeCollector ranges) {
    Overlay overlay = replay.overlay();
    if (overlay != null) {
      overlay.addReplaced(ranges);
    }
  }

  private RawInode readable(Inode file) throws IOException {
    RawInode inode = raw(file, FileType.FILE);
    if (inode.has(FLAG_ENCRYPT) && inode.size() > 0) {
      throw new AbsentDataException(
          volume.source().description(), "inode " + inode.number(), Absence.ENCRYPTED);
    }
    return inode;
  }

  private RawInode raw(Inode inode, FileType type) throws IOException {
    RawInode raw = volume.namedInode(inode.number());
    requireType(inode, raw.type(), type);
    return raw;
  }
}
