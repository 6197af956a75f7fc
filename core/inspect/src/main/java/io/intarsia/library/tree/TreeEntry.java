package io.intarsia.library.tree;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.extract.PosixAcl;
import io.intarsia.library.manifest.DirectoryEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry of a directory in a stored tree. Its arrays must not be modified. */
public final class TreeEntry {
  private final byte[] name;
  private final DirectoryEntry entry;
  private final int position;
  private final long number;
  private final int links;

  TreeEntry(byte[] name, DirectoryEntry entry, int position, long number, int links) {
    this.name = name;
    this.entry = entry;
    this.position = position;
    this.number = number;
    this.links = links;
  }

  /** The entry as stored in its directory object. */
  public DirectoryEntry stored() {
    return entry;
  }

  /** The same file with other attributes. */
  public TreeEntry with(DirectoryEntry changed) {
    return new TreeEntry(name, changed, position, number, links);
  }

  /** Its place in the directory, by which {@link TreeDirectory#at} finds it again. */
  public int position() {
    return position;
  }

  /** The inode number: the same for all hard links of a file, and unique in the tree. */
  public long number() {
    return number;
  }

  /** How many names the file has; 1 for directories. */
  public int links() {
    return links;
  }

  /** In the bytes of the disk; empty for a root. */
  public byte[] name() {
    return name;
  }

  public FileType type() {
    return entry.type();
  }

  /** Permission bits, 0 to 07777. */
  public int mode() {
    return entry.mode();
  }

  public long uid() {
    return entry.uid();
  }

  public long gid() {
    return entry.gid();
  }

  /** Logical size of a regular file, length of a symbolic link's target, else 0. */
  public long size() {
    byte[] target = entry.target();
    return target == null ? entry.size() : target.length;
  }

  /** Seconds since 1970-01-01T00:00:00Z. */
  public long mtimeSeconds() {
    return entry.mtimeSeconds();
  }

  public int mtimeNanos() {
    return entry.mtimeNanos();
  }

  /** A symbolic link's target, empty if it is encrypted; otherwise null. */
  public byte @Nullable [] target() {
    return entry.target();
  }

  public int deviceMajor() {
    return entry.deviceMajor();
  }

  public int deviceMinor() {
    return entry.deviceMinor();
  }

  /** As {@code getfattr} shows them. */
  public List<Xattr> xattrs() {
    return entry.xattrs().stream().map(TreeEntry::shown).toList();
  }

  private static Xattr shown(Xattr xattr) {
    return PosixAcl.isAcl(new String(xattr.name(), StandardCharsets.ISO_8859_1))
        ? new Xattr(xattr.name(), PosixAcl.forKernel(xattr.value()))
        : xattr;
  }
}
