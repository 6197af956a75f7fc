package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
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
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An XFS file system, with its log replayed. */
public final class XfsFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("xfs/2", Superblock::recognises, XfsFileSystem::open);

  /** The source for file data, which is never in the log. */
  private final ByteSource disk;

  private final Volume volume;
  private final LogState log;

  private XfsFileSystem(ByteSource disk, Volume volume, LogState log, List<String> notes) {
    super(
        "xfs",
        volume.superblock().uuidText(),
        volume.superblock().label(),
        volume.blockSize(),
        notes);
    this.disk = disk;
    this.volume = volume;
    this.log = log;
  }

  private static XfsFileSystem open(ByteSource source) throws IOException {
    Volume stored = new Volume(source, Superblock.read(source));
    LogState log = LogState.of(stored);
    List<String> notes = new ArrayList<>(log.notes());
    Volume volume = stored;
    if (log.replayed() != null) {
      volume = new Volume(log.replayed(), replayedSuperblock(log.replayed(), stored, notes), true);
    }
    describe(volume, notes);
    return new XfsFileSystem(source, volume, log, List.copyOf(notes));
  }

  /** A file system may have grown. */
  private static Superblock replayedSuperblock(
      ByteSource replayed, Volume stored, List<String> notes) throws IOException {
    try {
      return Superblock.read(replayed);
    } catch (MalformedException | UnsupportedException e) {
      notes.add("The log's superblock was ignored: " + e.getMessage() + ".");
      return stored.superblock();
    }
  }

  private static boolean isTruncated(Volume volume) {
    return volume.superblock().dataBlocks()
        > volume.source().size() >> volume.superblock().blockLog();
  }

  private static void describe(Volume volume, List<String> notes) {
    Superblock superblock = volume.superblock();
    if (isTruncated(volume)) {
      notes.add("The file system is larger than its source; what lies beyond cannot be read.");
    }
    if (superblock.hasIncompat(INCOMPAT_NEEDSREPAIR)) {
      notes.add("The file system is marked as needing repair.");
    }
  }

  @Override
  public boolean hasUnappliedChanges() {
    return !log.isComplete();
  }

  @Override
  public boolean isTruncated() {
    return isTruncated(volume);
  }

  /** The superblock's count is stale while the file system is mounted. */
  @Override
  public long usedInodes() throws IOException {
    long used = 0;
    for (long group = 0; group < volume.superblock().agCount(); group++) {
      used += GroupHeaders.read(volume, group).usedInodes();
    }
    return Math.max(0, used);
  }

  @Override
  public boolean sharesExtents() {
    return true;
  }

  @Override
  public Inode root() throws IOException {
    return volume.requireRoot(inode(volume.superblock().rootInode()));
  }

  @Override
  public Inode inode(long number) throws IOException {
    return volume.inode(number).toInode();
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    new DirectoryReader(volume, raw(directory, FileType.DIRECTORY), visitor).list();
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    RawInode inode = rawFile(file);
    if (inode.data().format() == FMT_LOCAL) {
      int length = inlineData(inode).length;
      if (length > 0) {
        visitor.extent(new Extent(0, length, Extent.Kind.ELSEWHERE, -1));
      }
      return;
    }
    FileMap.visit(volume, inode, inode.data(), inode.size(), visitor);
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    RawInode inode = rawFile(file);
    if (inode.data().format() == FMT_LOCAL) {
      String name = disk.description() + " > inode " + inode.number();
      return new MemorySource(name, inlineData(inode));
    }
    return FileMap.open(volume, disk, inode, inode.data(), inode.size());
  }

  private byte[] inlineData(RawInode inode) throws IOException {
    Fork data = inode.data();
    if (inode.size() > data.length()) {
      throw volume.malformed("inode " + inode.number() + ": size exceeds its inline data");
    }
    return Arrays.copyOfRange(inode.bytes(), data.offset(), data.offset() + (int) inode.size());
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    return LinkTarget.read(volume, raw(link, FileType.SYMLINK));
  }

  @Override
  public int locks(Inode inode) throws IOException {
    RawInode raw = volume.inode(inode.number());
    return (raw.has(XfsLayout.DIFLAG_IMMUTABLE) ? IMMUTABLE : 0)
        | (raw.has(XfsLayout.DIFLAG_APPEND) ? APPEND_ONLY : 0);
  }

  @Override
  public List<Xattr> xattrs(Inode inode) throws IOException {
    return XattrReader.list(volume, volume.inode(inode.number()));
  }

  @Override
  protected boolean mayShareBlocks(Inode file) throws IOException {
    return rawFile(file).sharesBlocks();
  }

  @Override
  protected SpaceMap spaceMap() {
    return new AllocationMap(volume, log);
  }

  @Override
  public @Nullable InodeTable inodesSince(FileSystem earlier, RangeList changed)
      throws IOException {
    if (!(earlier instanceof XfsFileSystem before)
        || !isConsistent()
        || !before.isConsistent()
        || !volume.superblock().hasSameLayout(before.volume.superblock())) {
      return null;
    }
    before.volume.loadOnlyBlocks();
    RangeCollector all = new RangeCollector();
    all.add(changed);
    if (log.replayed() != null && before.log.replayed() != null) {
      log.replayed().addDiffering(before.log.replayed(), all);
    } else {
      addReplayed(all);
      before.addReplayed(all);
    }
    return new XfsInodeTable(volume, before.volume, all.list());
  }

  private boolean isConsistent() {
    return (log.clean() || log.replayed() != null)
        && !isTruncated()
        && !volume.superblock().hasIncompat(INCOMPAT_NEEDSREPAIR);
  }

  private void addReplayed(RangeCollector ranges) {
    if (log.replayed() != null) {
      log.replayed().addReplaced(ranges);
    }
  }

  private RawInode rawFile(Inode file) throws IOException {
    RawInode inode = raw(file, FileType.FILE);
    if (inode.isRealtime()) {
      throw new AbsentDataException(
          disk.description(), "inode " + inode.number(), Absence.ELSEWHERE);
    }
    return inode;
  }

  private RawInode raw(Inode inode, FileType type) throws IOException {
    RawInode raw = volume.inode(inode.number());
    requireType(inode, raw.type(), type);
    return raw;
  }
}
