package io.intarsia.formats.filesystem.iso9660;

import static io.intarsia.formats.filesystem.iso9660.IsoLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.SpaceMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads ISO 9660; see the package documentation. */
public final class IsoFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("iso9660/1", IsoFileSystem::recognises, IsoFileSystem::open);

  private final Volume volume;
  private final boolean isTruncated;

  private IsoFileSystem(Volume volume, Descriptors descriptors, List<String> notes) {
    super("iso9660", descriptors.primary().uuid(), label(descriptors), BLOCK, notes);
    this.volume = volume;
    this.isTruncated = descriptors.isTruncated();
  }

  private static @Nullable String label(Descriptors descriptors) {
    VolumeDescriptor joliet = descriptors.joliet();
    String longLabel = joliet == null ? null : joliet.label();
    return longLabel == null ? descriptors.primary().label() : longLabel;
  }

  private static IsoFileSystem open(ByteSource source) throws IOException {
    List<String> notes = new ArrayList<>();
    Descriptors descriptors = Descriptors.read(source, notes);
    return new IsoFileSystem(Volume.of(source, descriptors), descriptors, List.copyOf(notes));
  }

  @Override
  public boolean isTruncated() {
    return isTruncated;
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
    requireType(directory, directory.type(), FileType.DIRECTORY);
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
  protected SpaceMap spaceMap() throws IOException {
    throw volume.unsupported("this file system has no allocation map");
  }

  private FileRecord record(Inode inode, FileType type) throws IOException {
    FileRecord record = FileRecord.read(volume, inode.number());
    requireType(inode, record.type(), type);
    return record;
  }

  /** Ignores the first 32 KiB, which on hybrid disks hold a boot sector and partition table. */
  private static boolean recognises(ByteSource source) throws IOException {
    return VolumeDescriptor.read(source, FIRST_DESCRIPTOR) != null;
  }

  /** Whether the source is ISO 9660 with Rock Ridge extensions. */
  public static boolean hasRockRidge(ByteSource source) throws IOException {
    try {
      return VolumeDescriptor.read(source, FIRST_DESCRIPTOR) != null
          && Volume.of(source, Descriptors.read(source, new ArrayList<>())).form()
              == Volume.NameForm.ROCK_RIDGE;
    } catch (MalformedException | UnsupportedException e) {
      return false;
    }
  }
}
