package io.intarsia.formats.filesystem.iso9660;

import static io.intarsia.formats.filesystem.iso9660.IsoLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class IsoFileSystem extends AbstractFileSystem {
  private final Volume volume;

  private IsoFileSystem(Volume volume, Descriptors descriptors, List<String> notes) {
    super("iso9660", descriptors.primary().uuid(), label(descriptors), BLOCK, notes);
    this.volume = volume;
  }

  private static @Nullable String label(Descriptors descriptors) {
    VolumeDescriptor joliet = descriptors.joliet();
    String longLabel = joliet == null ? null : joliet.label();
    return longLabel == null ? descriptors.primary().label() : longLabel;
  }

  static IsoFileSystem open(ByteSource source) throws IOException {
    List<String> notes = new ArrayList<>();
    Descriptors descriptors = Descriptors.read(source, notes);
    return new IsoFileSystem(Volume.of(source, descriptors), descriptors, List.copyOf(notes));
  }

  @Override
  public Inode root() throws IOException {
    return inode(volume.rootBlock() * BLOCK);
  }

  @Override
  public Inode inode(long number) throws IOException {
    return FileRecord.read(volume, number).toInode();
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    if (directory.type() != FileType.DIRECTORY) {
      throw new IllegalArgumentException("inode " + directory.number() + " is not a dir");
    }
    new DirectoryReader(volume, visitor).list(directory.number() / BLOCK);
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    record(file, FileType.FILE).extents(visitor);
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    return record(file, FileType.FILE).open();
  }

  @Override
  public byte[] linkTarget(Inode link) throws IOException {
    return record(link, FileType.SYMLINK).target();
  }

  @Override
  public void freeSpace(RangeVisitor visitor) throws IOException {
    throw new UnsupportedException(volume.source().description(), "no allocation map");
  }

  private FileRecord record(Inode inode, FileType type) throws IOException {
    FileRecord record = FileRecord.read(volume, inode.number());
    if (record.type() != type) {
      throw new IllegalArgumentException("inode " + inode.number() + " is not a " + type.label());
    }
    return record;
  }
}
