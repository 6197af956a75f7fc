package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.filesystem.AbstractFileSystem;
import io.intarsia.formats.filesystem.FileSystemReader;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.SpaceMap;
import io.intarsia.formats.filesystem.iso9660.IsoFileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads UDF; see the package documentation. */
public final class UdfFileSystem extends AbstractFileSystem {
  public static final FileSystemReader READER =
      new FileSystemReader(
          "udf/1", UdfFileSystem::recognises, source -> new UdfFileSystem(Volume.open(source)));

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
  protected SpaceMap spaceMap() throws IOException {
    throw volume.unsupported("free space detection is not supported for UDF");
  }

  private FileEntry entry(Inode inode, FileType type) throws IOException {
    FileEntry entry = FileEntry.read(volume, inode.number());
    requireType(inode, entry.type(), type);
    return entry;
  }

  /** Leaves discs with Rock Ridge to the ISO 9660 reader, since that tree has more attributes. */
  private static boolean recognises(ByteSource source) throws IOException {
    return hasSignature(source) && !IsoFileSystem.hasRockRidge(source);
  }

  private static boolean hasSignature(ByteSource source) throws IOException {
    for (int i = 0; i < MAX_RECOGNITION; i++) {
      long at = RECOGNITION + (long) i * RECOGNITION_BYTES;
      if (!Ranges.fits(at, RECOGNITION_BYTES, source.size())) {
        return false;
      }
      byte[] bytes = source.read(at + IDENTIFIER, IDENTIFIER_BYTES);
      switch (new String(bytes, StandardCharsets.ISO_8859_1)) {
        case "NSR02", "NSR03" -> {
          return true;
        }
        case "CD001", "BEA01", "BOOT2", "CDW02" -> {}
        // blocks of 4096 bytes leave a gap after each structure
        case "\0\0\0\0\0" -> {}
        default -> {
          return false;
        }
      }
    }
    return false;
  }
}
