package io.intarsia.formats.filesystem.exfat;

import static io.intarsia.formats.filesystem.exfat.ExfatLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.fat.DosInodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads exFAT; see the package documentation. */
public final class ExfatFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("exfat/1", BootRegion::recognises, ExfatFileSystem::open);

  private final Volume volume;
  private final AllocationBitmap bitmap;
  private final Directory directories;

  private ExfatFileSystem(
      Volume volume, AllocationBitmap bitmap, @Nullable String label, List<String> notes) {
    super("exfat", volume.boot().serial(), label, volume.boot().clusterBytes(), notes);
    this.volume = volume;
    this.bitmap = bitmap;
    this.directories = new Directory(volume, bitmap);
  }

  /** Falls back to the backup boot region, with a note, if the main one is damaged. */
  private static ExfatFileSystem open(ByteSource source) throws IOException {
    Volume volume = new Volume(source, BootRegion.read(source));
    List<String> notes = new ArrayList<>();
    if (volume.boot().backup()) {
      notes.add("The main boot region is damaged; its backup is used.");
    }
    if (!volume.isWhole()) {
      notes.add("The file system is larger than its source; what lies beyond cannot be read.");
    }
    if (volume.boot().has(FLAG_DIRTY)) {
      notes.add("The file system was not unmounted cleanly.");
    }
    SystemEntries system = SystemEntries.read(volume, notes);
    AllocationBitmap bitmap = AllocationBitmap.of(volume, system);
    return new ExfatFileSystem(volume, bitmap, system.label(), List.copyOf(notes));
  }

  @Override
  public boolean isTruncated() {
    return !volume.isWhole();
  }

  @Override
  public Inode root() {
    return DosInodes.root(Directory.ROOT_NUMBER);
  }

  @Override
  public Inode inode(long number) throws IOException {
    return number == Directory.ROOT_NUMBER ? root() : directories.set(number).toInode(number);
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    if (directory.number() != Directory.ROOT_NUMBER) {
      set(directory, FileType.DIRECTORY);
    }
    directories.list(directory.number(), visitor);
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    EntrySet set = set(file, FileType.FILE);
    long valid = set.validLength();
    long length = set.allocation().length();
    set.allocation().visit(volume, valid, visitor);
    if (length > valid) {
      visitor.extent(new Extent(valid, length - valid, Extent.Kind.ZERO, -1));
    }
  }

  @Override
  public ByteSource open(Inode file) throws IOException {
    ByteSource source = volume.source();
    String name = source.description() + " > file " + file.number();
    return ExtentSource.of(source, name, file.size(), visitor -> extents(file, visitor));
  }

  @Override
  public byte[] linkTarget(Inode link) {
    throw new IllegalArgumentException("exFAT has no symbolic links");
  }

  @Override
  protected SpaceMap spaceMap() {
    return bitmap;
  }

  private EntrySet set(Inode inode, FileType type) throws IOException {
    requireType(inode, inode.type(), type);
    EntrySet set = directories.set(inode.number());
    requireType(inode, set.isDirectory() ? FileType.DIRECTORY : FileType.FILE, type);
    return set;
  }
}
