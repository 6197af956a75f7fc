package io.intarsia.formats.filesystem.squashfs;

import static io.intarsia.formats.filesystem.squashfs.SquashfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Reads squashfs; see the package documentation. */
public final class SquashfsFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader(
          "squashfs/1",
          Superblock::recognises,
          source -> new SquashfsFileSystem(new Volume(source, Superblock.read(source))));

  /** Callers read large files in pieces and open them for each. */
  private static final int CACHED_LISTS = 4;

  private final Volume volume;
  private final AtomicReferenceArray<@Nullable FileBlocks> lists =
      new AtomicReferenceArray<>(CACHED_LISTS);

  SquashfsFileSystem(Volume volume) {
    super("squashfs", null, null, volume.superblock().blockSize(), List.of());
    this.volume = volume;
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
    blocks(file).extents(visitor);
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    return new FileContent(volume.source(), volume.data(), blocks(file));
  }

  private FileBlocks blocks(Inode file) throws IOException {
    int slot = (int) ((file.number() ^ file.number() >>> 16) & (CACHED_LISTS - 1));
    FileBlocks blocks = lists.get(slot);
    if (blocks == null || blocks.reference() != file.number()) {
      blocks = FileBlocks.read(volume, raw(file, FileType.FILE));
      lists.set(slot, blocks);
    }
    return blocks;
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    return raw(link, FileType.SYMLINK).target();
  }

  @Override
  public List<Xattr> xattrs(Inode inode) throws IOException {
    RawInode raw = volume.inode(inode.number());
    return raw.xattrs() == NO_XATTRS
        ? List.of()
        : new XattrReader(volume, raw.reference()).list(raw.xattrs());
  }

  @Override
  protected SpaceMap spaceMap() throws IOException {
    throw volume.unsupported("this file system has no allocation map");
  }

  private RawInode raw(Inode inode, FileType type) throws IOException {
    RawInode raw = volume.inode(inode.number());
    requireType(inode, raw.type(), type);
    return raw;
  }
}
