package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Snapshots;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A single-device btrfs file system as seen when its top level, subvolume 5, is mounted. */
public final class BtrfsFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("btrfs/3", Superblock::recognises, BtrfsFileSystem::open);

  private static final int MAX_LINK_TARGET = 65535;

  private final Volume volume;
  private final Subvolumes subvolumes;
  private final Inodes inodes;
  private final CompressedExtents compressed;

  BtrfsFileSystem(Volume volume, Subvolumes subvolumes) {
    super(
        "btrfs",
        volume.superblock().uuidText(),
        volume.superblock().label(),
        volume.superblock().sectorSize(),
        notes(volume));
    this.volume = volume;
    this.subvolumes = subvolumes;
    this.inodes = new Inodes(volume, subvolumes);
    this.compressed = new CompressedExtents(volume);
  }

  /** Falls back to the newest mirror if the superblock is damaged. */
  private static BtrfsFileSystem open(ByteSource source) throws IOException {
    Volume volume = Volume.open(source);
    return new BtrfsFileSystem(volume, Subvolumes.read(volume));
  }

  private static boolean isTruncated(Volume volume) {
    return volume.superblock().deviceBytes() > volume.source().size();
  }

  private static List<String> notes(Volume volume) {
    Superblock superblock = volume.superblock();
    List<String> notes = new ArrayList<>();
    if (superblock.logRoot() != 0) {
      notes.add("The log was not replayed: the last changes before a crash are missing.");
    }
    if (superblock.has(FLAG_ERROR)) {
      notes.add("The file system is marked as having errors.");
    }
    if (!superblock.checksum().verified()) {
      notes.add("Its checksums, BLAKE2b, were not verified.");
    }
    if (isTruncated(volume)) {
      notes.add("The file system is larger than its source; what lies beyond cannot be read.");
    }
    return List.copyOf(notes);
  }

  @Override
  public boolean hasUnappliedChanges() {
    return volume.superblock().logRoot() != 0;
  }

  @Override
  public boolean isTruncated() {
    return isTruncated(volume);
  }

  @Override
  public boolean sharesExtents() {
    return true;
  }

  @Override
  public Snapshots snapshots() throws IOException {
    return new SubvolumeTree(subvolumes);
  }

  @Override
  public Inode root() throws IOException {
    long directory = subvolumes.root(0).directory();
    if (!InodeNumber.hasNumber(directory)) {
      throw volume.bad("root directory");
    }
    Inode root = inode(InodeNumber.of(0, directory));
    if (root.type() != FileType.DIRECTORY) {
      throw volume.bad("root directory");
    }
    return root;
  }

  @Override
  public byte @Nullable [] defaultRoot() throws IOException {
    return DefaultSubvolume.path(volume, subvolumes);
  }

  @Override
  public Inode inode(long number) throws IOException {
    return inodes.get(number);
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    InodeNumber number = require(directory, FileType.DIRECTORY);
    if (!number.placeholder()) {
      new DirectoryReader(volume, subvolumes, inodes, number, visitor).list();
    }
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    require(file, FileType.FILE);
    FileExtents.visit(volume, subvolumes, file, visitor);
  }

  @Override
  public ByteSource open(Inode file) {
    require(file, FileType.FILE);
    return content(file);
  }

  private ByteSource content(Inode inode) {
    return new FileContent(volume, subvolumes, compressed, inode);
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    InodeNumber number = require(link, FileType.SYMLINK);
    if (link.size() == 0 || link.size() > MAX_LINK_TARGET) {
      throw volume.bad("length of link target of inode " + number.objectId());
    }
    return content(link).read(0, (int) link.size());
  }

  @Override
  public int locks(Inode inode) throws IOException {
    long flags = InodeNumber.of(inode.number()).placeholder() ? 0 : inodes.flags(inode.number());
    return ((flags & BtrfsLayout.INODE_IMMUTABLE) == 0 ? 0 : IMMUTABLE)
        | ((flags & BtrfsLayout.INODE_APPEND) == 0 ? 0 : APPEND_ONLY);
  }

  @Override
  public List<Xattr> xattrs(Inode inode) throws IOException {
    InodeNumber number = InodeNumber.of(inode.number());
    return number.placeholder() ? List.of() : XattrReader.list(volume, subvolumes, number);
  }

  @Override
  protected SpaceMap spaceMap() {
    return new AllocationMap(volume);
  }

  @Override
  protected boolean hasDataChecksums(Inode file) throws IOException {
    return inodes.hasDataChecksums(file.number());
  }

  @Override
  protected boolean mayShareBlocks(Inode file) throws IOException {
    return SharedExtents.existIn(volume, subvolumes, require(file, FileType.FILE));
  }

  private static InodeNumber require(Inode inode, FileType type) {
    requireType(inode, inode.type(), type);
    return InodeNumber.of(inode.number());
  }
}
