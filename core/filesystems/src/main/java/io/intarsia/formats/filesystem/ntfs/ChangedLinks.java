package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystemChanges.InodeVisitor;
import java.io.IOException;
import java.util.Arrays;

/**
 * Finds the junctions and symbolic links whose target has changed. Their own records need not have:
 * {@link LinkTargets} looks the target up, so renaming or deleting it is enough.
 */
final class ChangedLinks {
  private static final byte[] REPARSE_FILE = Names.utf16("$Reparse");

  private final Mft now;
  private final Mft before;
  private final FileKinds kinds;
  private final FileKinds oldKinds;

  ChangedLinks(Mft now, Mft before) {
    this.now = now;
    this.before = before;
    this.kinds = new FileKinds(new LinkTargets(now));
    this.oldKinds = new FileKinds(new LinkTargets(before));
  }

  /** Compares the links in $Extend/$Reparse, the index of all reparse points. */
  void visitIndexed(InodeVisitor visitor) throws IOException {
    FileRecord extend = FileRecord.read(now, RECORD_EXTEND);
    DirectoryIndex.Found found = new DirectoryIndex(extend).find(REPARSE_FILE, UpCase.read(now));
    if (found == null) {
      throw extend.malformed("no index of reparse points");
    }
    DirectoryIndex.ofReparsePoints(FileRecord.read(now, found.record()))
        .list((_, key, at) -> {
          long number = LittleEndian.i64(key, at + REPARSE_KEY_REFERENCE) & REFERENCE_MASK;
          if (isLookedUp(LittleEndian.i32(key, at)) && differs(number)) {
            visitor.inode(number);
          }
        });
  }

  /** Whether an attribute may be the reparse point of such a link. */
  static boolean mayBeLink(Attribute attribute) {
    return attribute.type() == TYPE_REPARSE_POINT
        && (!attribute.isResident()
            || (attribute.valueLength() >= REPARSE_DATA
                && isLookedUp(LittleEndian.i32(attribute.value(), REPARSE_TAG))));
  }

  private static boolean isLookedUp(int tag) {
    return tag == TAG_MOUNT_POINT || tag == TAG_SYMLINK;
  }

  boolean differs(long number) throws IOException {
    try {
      return !Arrays.equals(
          kinds.of(FileRecord.read(now, number)).target(),
          oldKinds.of(FileRecord.read(before, number)).target());
    } catch (MalformedException e) {
      return true;
    }
  }
}
