package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import java.io.IOException;

/** The blocks of an inode, whichever way they are mapped. */
final class FileMap {
  private FileMap() {}

  /**
   * Visits the merged runs below the inode's size; inline data has none. A map that Linux would
   * reject, or that has more blocks than the file system, is malformed.
   */
  static void visit(Volume volume, RawInode inode, RunVisitor visitor) throws IOException {
    FileSize.require(volume, inode);
    if (inode.has(FLAG_COMPRESSED)) {
      throw volume.unsupported("inode " + inode.number() + " is compressed");
    }
    if (inode.has(FLAG_INLINE_DATA)) {
      return;
    }
    RunMerger merger = new RunMerger(volume, inode, visitor);
    if (inode.has(FLAG_EXTENTS)) {
      new ExtentTree(volume, inode, merger).walk();
    } else {
      new BlockMap(volume, inode, merger).walk();
    }
    merger.finish();
  }
}
