package io.intarsia.formats.filesystem.iso9660;

import static io.intarsia.formats.filesystem.iso9660.IsoLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentSource;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file by number: the byte offset of its first record, or of a directory's {@code .} record. */
final class FileRecord {
  private static final int DEFAULT_MODE = 0555;

  /** 4 GiB each. */
  private static final int MAX_EXTENTS = 1 << 14;

  private final Volume volume;
  private final List<DirectoryRecord> records = new ArrayList<>(1);
  private final @Nullable RockRidge rock;

  private FileRecord(Volume volume, DirectoryRecord first, @Nullable RockRidge rock) {
    this.volume = volume;
    this.rock = rock;
    records.add(first);
  }

  static FileRecord read(Volume volume, long number) throws IOException {
    DirectoryRecord first = volume.record(number);
    boolean hasRockRidge = volume.form() == Volume.NameForm.ROCK_RIDGE;
    FileRecord file =
        new FileRecord(volume, first, hasRockRidge ? RockRidge.read(volume, first) : null);
    if (first.has(FLAG_DIRECTORY) && !first.isSelf()) {
      throw volume.malformed("record " + number + " belongs to another directory");
    }
    file.addContinuations();
    return file;
  }

  /** The other extents of a large file follow its first record. */
  private void addContinuations() throws IOException {
    while (records.getLast().has(FLAG_MULTI_EXTENT)) {
      DirectoryRecord last = records.getLast();
      long next = last.position() + last.length();
      byte[] block = volume.block(next / BLOCK);
      if (next % BLOCK > BLOCK - MIN_RECORD || block[(int) (next % BLOCK)] == 0) {
        next = Math.ceilDiv(next, BLOCK) * BLOCK;
      }
      DirectoryRecord record = volume.record(next);
      if (!record.sameName(last) || records.size() == MAX_EXTENTS) {
        throw volume.malformed("record " + last.position() + ": its next extent is missing");
      }
      records.add(record);
    }
  }

  private DirectoryRecord first() {
    return records.getFirst();
  }

  FileType type() throws IOException {
    if (first().has(FLAG_DIRECTORY)) {
      return FileType.DIRECTORY;
    }
    FileType type = rock == null ? FileType.FILE : rock.type();
    if (type == null || type == FileType.DIRECTORY) {
      throw volume.malformed("record " + first().position() + ": unknown type");
    }
    return type;
  }

  Inode toInode() throws IOException {
    FileType type = type();
    long number = first().position();
    Inode plain =
        new Inode(number, type, DEFAULT_MODE, 0, 0, size(type), first().time(), 0, 1, 0, 0);
    return rock == null ? plain : rock.applyTo(plain);
  }

  private long size(FileType type) {
    if (type == FileType.SYMLINK && rock != null) {
      return rock.target().length;
    }
    if (type != FileType.FILE) {
      return 0;
    }
    Zisofs zisofs = zisofs();
    return zisofs == null ? storedSize() : zisofs.size();
  }

  private @Nullable Zisofs zisofs() {
    return rock == null ? null : rock.zisofs();
  }

  private long storedSize() {
    return records.stream().mapToLong(DirectoryRecord::size).sum();
  }

  byte[] target() {
    return rock == null ? new byte[0] : rock.target();
  }

  void extents(ExtentVisitor visitor) throws IOException {
    Zisofs zisofs = zisofs();
    if (zisofs == null) {
      stored(visitor);
    } else if (zisofs.size() > 0) {
      visitor.extent(new Extent(0, zisofs.size(), Extent.Kind.ELSEWHERE, -1));
    }
  }

  /** Visits the extents as stored, without decompressing them. */
  private void stored(ExtentVisitor visitor) throws IOException {
    if (rock != null) {
      rock.requireReadable();
    }
    long done = 0;
    for (DirectoryRecord record : records) {
      if (record.isInterleaved()) {
        throw volume.unsupported("file is interleaved");
      }
      long diskOffset = record.extent() * BLOCK;
      if (record.size() > 0 && !Ranges.fits(diskOffset, record.size(), volume.source().size())) {
        throw volume.malformed("a file extends past the end of the device");
      }
      if (record.size() > 0) {
        visitor.extent(new Extent(done, record.size(), Extent.Kind.PLAIN, diskOffset));
      }
      done += record.size();
    }
  }

  ByteSource open() throws IOException {
    String name = volume.source().description() + " > record " + first().position();
    ByteSource bytes = ExtentSource.of(volume.source(), name, storedSize(), this::stored);
    Zisofs zisofs = zisofs();
    return zisofs == null ? bytes : ZisofsSource.open(bytes, zisofs);
  }
}
