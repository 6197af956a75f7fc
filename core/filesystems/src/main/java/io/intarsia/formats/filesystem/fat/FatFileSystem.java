package io.intarsia.formats.filesystem.fat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.SpaceMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads FAT12, FAT16 and FAT32; see the package documentation. */
public final class FatFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader("fat/1", FatSignature::recognises, FatFileSystem::open);

  private static final String NO_NAME = "NO NAME";

  private final Volume volume;

  private FatFileSystem(Volume volume, @Nullable String label, List<String> notes) {
    super("vfat", volume.boot().serial(), label, volume.boot().clusterBytes(), notes);
    this.volume = volume;
  }

  private static FatFileSystem open(ByteSource source) throws IOException {
    BootSector boot = BootSector.read(source);
    if (boot.dataOffset() > source.size()) {
      throw new MalformedException(source.description(), "the FATs do not fit on the device");
    }
    Volume volume = new Volume(source, boot);
    List<String> notes = new ArrayList<>();
    if (!volume.isWhole()) {
      notes.add("The file system is larger than its source; what lies beyond cannot be read.");
    }
    if (volume.links().usesCopy()) {
      notes.add("The first FAT is damaged; its copy is used.");
    }
    if (volume.boot().dirty()) {
      notes.add("The file system was not unmounted cleanly.");
    }
    return new FatFileSystem(volume, label(volume), List.copyOf(notes));
  }

  /**
   * The root directory's label takes precedence over the boot sector's, which few tools keep up to
   * date.
   */
  private static @Nullable String label(Volume volume) throws IOException {
    DirectoryReader reader = new DirectoryReader(volume, (name, number) -> {});
    try {
      reader.root();
    } catch (MalformedException ignored) {
      // Listing the root reports this error.
    }
    if (reader.label() != null) {
      return reader.label();
    }
    byte[] stored = volume.boot().label();
    String label = stored.length == 0 ? null : ShortName.label(stored, 0);
    return NO_NAME.equals(label) ? null : label;
  }

  @Override
  public boolean isTruncated() {
    return !volume.isWhole();
  }

  @Override
  public Inode root() {
    return DosInodes.root(Volume.ROOT_NUMBER);
  }

  @Override
  public Inode inode(long number) throws IOException {
    return number == Volume.ROOT_NUMBER ? root() : volume.entry(number).toInode(number);
  }

  @Override
  public void list(Inode directory, EntryVisitor visitor) throws IOException {
    DirectoryReader reader = new DirectoryReader(volume, visitor);
    if (directory.number() == Volume.ROOT_NUMBER) {
      reader.root();
    } else {
      reader.chain(directory.number(), entry(directory, FileType.DIRECTORY).cluster());
    }
  }

  @Override
  public void extents(Inode file, ExtentVisitor visitor) throws IOException {
    DirectoryEntry entry = entry(file, FileType.FILE);
    long size = entry.size();
    if (size > 0 && !new Chain(volume, entry.cluster(), false).visit(size, visitor)) {
      throw volume.malformed("file " + file.number() + ": cluster chain is too short");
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
    throw new IllegalArgumentException("FAT has no symbolic links");
  }

  @Override
  protected SpaceMap spaceMap() {
    return new FreeClusters(volume);
  }

  private DirectoryEntry entry(Inode inode, FileType type) throws IOException {
    requireType(inode, inode.type(), type);
    DirectoryEntry entry = volume.entry(inode.number());
    requireType(inode, entry.isDirectory() ? FileType.DIRECTORY : FileType.FILE, type);
    return entry;
  }
}
