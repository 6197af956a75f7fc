package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem.EntryVisitor;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The entries of a directory. */
final class Directory {
  private final Volume volume;
  private final long number;
  private @Nullable MalformedException damage;

  Directory(Volume volume, long number) {
    this.volume = volume;
    this.number = number;
  }

  /** Visits all readable entries, then throws if an entry was damaged. */
  void list(EntryVisitor visitor) throws IOException {
    FileEntry entry = FileEntry.read(volume, number);
    entry.extents(this::claim);
    ByteSource data = entry.open(number);
    long at = 0;
    while (at + FID_DATA <= data.size()) {
      byte[] head = data.read(at, FID_DATA);
      if (LittleEndian.u16(head, TAG_ID) != FILE_IDENTIFIER) {
        throw volume.malformed("directory " + number + " is damaged at byte " + at);
      }
      int nameBytes = head[FID_NAME_BYTES] & 0xFF;
      long name = at + FID_DATA + LittleEndian.u16(head, FID_IMPLEMENTATION_BYTES);
      if (name + nameBytes > data.size()) {
        throw volume.malformed("directory " + number + " ends inside an entry");
      }
      if ((head[FID_FLAGS] & (FID_DELETED | FID_PARENT)) == 0) {
        visit(data.read(name, nameBytes), Volume.address(head, FID_ENTRY), visitor);
      }
      at = (name + nameBytes + 3) / 4 * 4;
    }
    if (damage != null) {
      throw damage;
    }
  }

  /** Rejects blocks shared between directories, which bounds the time to list them all. */
  private void claim(Extent extent) throws IOException {
    int size = volume.blockSize();
    long end = extent.diskOffset() + extent.length();
    for (long at = extent.diskOffset();
        extent.kind() == Extent.Kind.PLAIN && at < end;
        at += size) {
      if (!volume.directoryBlocks().claim((int) (at / size), number)) {
        throw volume.malformed("a block of directory " + number + " is cross-linked");
      }
    }
  }

  private void visit(byte[] identifier, long entry, EntryVisitor visitor) throws IOException {
    byte[] name = Text.utf8(identifier, 0, identifier.length);
    if (name == null || !EntryNames.isValid(name)) {
      damage = volume.malformed("directory " + number + " has an entry with a bad name");
    } else {
      visitor.entry(name, entry);
    }
  }
}
