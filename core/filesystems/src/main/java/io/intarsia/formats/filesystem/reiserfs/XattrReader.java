package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.formats.filesystem.reiserfs.AttributeDirectories.NONE;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Extended attributes. Linux keeps each as a file {@code /.reiserfs_priv/xattrs/INODE/NAME}, with a
 * magic and a checksum before the value. Thread-safe.
 */
final class XattrReader {
  /** In the root directory, where Linux does not show it. */
  static final byte[] PRIVATE_NAME = ".reiserfs_priv".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] ATTRIBUTES_NAME = "xattrs".getBytes(StandardCharsets.US_ASCII);
  private static final Pattern SHOWN =
      Pattern.compile("(?s)(user|trusted|security)\\..+|system\\.posix_acl_(access|default)");

  private static final int MAGIC = 0x52465841;
  private static final int HEADER_SIZE = 8;
  private static final int MAX_VALUE_BYTES = 1 << 16;
  private static final int MAX_BYTES_OF_INODE = 16 << 20;
  private static final int BYTES_OF_ENTRY = 128;

  private final Tree tree;
  private final long root;
  private @Nullable AttributeDirectories directories;

  /** Kept, so that a large damaged directory is not listed again for each inode. */
  private @Nullable IOException problem;

  XattrReader(Tree tree, long root) {
    this.tree = tree;
    this.root = root;
  }

  List<Xattr> list(StatData data) throws IOException {
    long directory = data.old() ? NONE : directories().of(data);
    if (directory == NONE) {
      return List.of();
    }
    List<Xattr> found = new ArrayList<>();
    long[] bytes = {0};
    DirectoryReader.list(
        tree,
        directory,
        (name, file) -> {
          if (SHOWN.matcher(new String(name, StandardCharsets.ISO_8859_1)).matches()) {
            found.add(new Xattr(name, value(file)));
            bytes[0] += found.getLast().value().length;
          }
          bytes[0] += name.length + BYTES_OF_ENTRY;
          if (bytes[0] > MAX_BYTES_OF_INODE) {
            throw new UnsupportedException(
                tree.volume().disk().description(),
                Key.name(data.inode().number()) + " has more than 16 MiB of attributes");
          }
        });
    found.sort(Xattr.BY_NAME);
    return found;
  }

  private byte[] value(long object) throws IOException {
    Inode file = StatData.read(tree, object).inode();
    long length = file.size() - HEADER_SIZE;
    if (file.type() == FileType.FILE && length >= 0 && length <= MAX_VALUE_BYTES) {
      byte[] bytes = FileExtents.read(tree, file);
      if (LittleEndian.i32(bytes, 0) == MAGIC) {
        return Arrays.copyOfRange(bytes, HEADER_SIZE, bytes.length);
      }
    }
    throw tree.volume().malformed(Key.name(object) + " is not a valid extended attribute");
  }

  private synchronized AttributeDirectories directories() throws IOException {
    if (problem != null) {
      throw problem;
    }
    if (directories == null) {
      try {
        long parent = child(child(root, PRIVATE_NAME), ATTRIBUTES_NAME);
        directories = AttributeDirectories.read(tree, parent);
      } catch (MalformedException | UnsupportedException e) {
        problem = e;
        throw e;
      }
    }
    return directories;
  }

  private long child(long directory, byte[] wanted) throws IOException {
    long[] child = {NONE};
    if (directory != NONE && StatData.read(tree, directory).inode().type() == FileType.DIRECTORY) {
      DirectoryReader.list(
          tree,
          directory,
          (name, object) -> child[0] = Arrays.equals(name, wanted) ? object : child[0]);
    }
    return child[0];
  }
}
