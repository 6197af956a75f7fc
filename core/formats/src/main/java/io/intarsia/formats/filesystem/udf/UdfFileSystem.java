package io.intarsia.formats.filesystem.udf;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.util.List;

final class UdfFileSystem extends AbstractFileSystem {
  private static final int MAX_LINK_BYTES = 1 << 16;

  private final Volume volume;

  UdfFileSystem(Volume volume) throws IOException {
    super("udf", volume.uuid(), volume.label(), volume.blockSize(), List.of());
    this.volume = volume;
  }

  @Override
  public Inode root() throws IOException {
    return inode(volume.root());
  }

  @Override
  public Inode inode(long number) throws IOException {
    FileEntry entry = FileEntry.read(volume, number);
    FileType type = entry.type();
    long size =
        switch (type) {
          case FILE, DIRECTORY -> entry.size();
          case SYMLINK -> target(entry, number).length;
          default -> 0;
        };
    return new Inode(
        number,
        type,
        entry.mode(),
        entry.uid(),
        entry.gid(),
        size,
        entry.mtimeSeconds(),
        entry.mtimeNanos(),
        entry.links(),
        0,
        0);
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    entry(directory, FileType.DIRECTORY);
    new Directory(volume, directory.number()).list(visitor);
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    entry(file, FileType.FILE).extents(visitor);
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    return entry(file, FileType.FILE).open(file.number());
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    return target(entry(link, FileType.SYMLINK), link.number());
  }

  private byte[] target(FileEntry link, long number) throws IOException {
    if (link.size() > MAX_LINK_BYTES) {
      throw volume.malformed("inode " + number + ": the target of a link is too long");
    }
    byte[] components = link.open(number).read(0, (int) link.size());
    return LinkTarget.read(components, volume.source().description());
  }

  @Override
  public void freeSpace(RangeVisitor visitor) throws IOException {
    throw new UnsupportedException(volume.source().description(), "free space of UDF");
  }

  private FileEntry entry(Inode inode, FileType type) throws IOException {
    FileEntry entry = FileEntry.read(volume, inode.number());
    if (entry.type() != type) {
      throw new IllegalArgumentException("inode " + inode.number() + " is not a " + type.label());
    }
    return entry;
  }
}
