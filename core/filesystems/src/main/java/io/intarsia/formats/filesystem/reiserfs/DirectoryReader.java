package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.u16;

import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileSystem.EntryVisitor;
import java.io.IOException;
import java.util.Arrays;

/**
 * Lists a directory. Each item has entry headers at its start, and names that grow backwards from
 * its end. Format 3.6 pads names with zeros.
 */
record DirectoryReader(Volume volume, EntryVisitor visitor) {
  private static final int HEAD_SIZE = 16;
  private static final int HEAD_OBJECT = 4;
  private static final int HEAD_NAME = 12;
  private static final int HEAD_STATE = 14;
  private static final int VISIBLE = 1 << 2;

  /** Visits all entries but {@code .} and {@code ..}. */
  static void list(Tree tree, long directory, EntryVisitor visitor) throws IOException {
    tree.visitContent(directory, new DirectoryReader(tree.volume(), visitor)::entries);
  }

  private void entries(Item item) throws IOException {
    if (item.key().type() != Key.Type.DIRECTORY) {
      throw malformed(item, "a file data item");
    }
    byte[] leaf = item.leaf();
    int headsEnd = item.start() + item.entries() * HEAD_SIZE;
    int end = item.start() + item.length();
    if (headsEnd > end) {
      throw malformed(item, "an invalid entry count");
    }
    for (int head = item.start(); head < headsEnd; head += HEAD_SIZE) {
      int start = item.start() + u16(leaf, head + HEAD_NAME);
      if (start < headsEnd || start >= end) {
        throw malformed(item, "overlapping names");
      }
      // A rename makes an invisible entry first.
      if ((u16(leaf, head + HEAD_STATE) & VISIBLE) != 0) {
        entry(item, name(item, start, end), Key.object(leaf, head + HEAD_OBJECT));
      }
      end = start;
    }
  }

  private byte[] name(Item item, int start, int limit) throws IOException {
    byte[] leaf = item.leaf();
    int end = start;
    while (end < limit && leaf[end] != 0) {
      if (leaf[end++] == '/') {
        throw malformed(item, "a name with a slash");
      }
    }
    if (end == start) {
      throw malformed(item, "an empty name");
    }
    return Arrays.copyOfRange(leaf, start, end);
  }

  private void entry(Item item, byte[] name, long object) throws IOException {
    if (EntryNames.isDots(name)) {
      return;
    }
    // Object IDs are reused, so none comes near 2^31.
    if (object < 0) {
      throw malformed(item, "an invalid entry for " + Key.name(object));
    }
    visitor.entry(name, object);
  }

  private IOException malformed(Item item, String what) {
    return volume.malformed("directory " + Key.name(item.key().object()) + " has " + what);
  }
}
