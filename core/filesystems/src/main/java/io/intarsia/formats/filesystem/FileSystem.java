package io.intarsia.formats.filesystem;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file system on a {@link ByteSource}, read only. Thread-safe.
 *
 * <p>Every method bounds what it reads by the size of the source, and throws {@link
 * io.intarsia.formats.MalformedException} for an invalid structure, {@link
 * io.intarsia.formats.UnsupportedException} for an unsupported one. Such an error affects only that
 * call.
 */
public interface FileSystem {
  /** The flags of {@code chattr +i} and {@code +a}, as Linux numbers them. */
  int IMMUTABLE = 0x10;

  int APPEND_ONLY = 0x20;

  /** The name that {@code blkid} gives: {@code ext2}, {@code ext4}, {@code xfs}. */
  String type();

  /** The volume's UUID in lower case, or null when it has none. */
  @Nullable String uuid();

  /** The volume's label, or null when it has none. */
  @Nullable String label();

  /** Allocation unit in bytes. */
  int blockSize();

  /** Warnings for the user, such as a replayed journal. Reading adds only notes on damage. */
  List<String> notes();

  /**
   * Whether the guest may see changes that this reader does not show, because they are only in a
   * log that was not replayed, or in the memory of a hibernated system.
   */
  default boolean hasUnappliedChanges() {
    return false;
  }

  /** Whether it opened although it extends past the end of its source. */
  default boolean isTruncated() {
    return false;
  }

  /**
   * The number of inodes in use according to its own counters, which may be wrong; 0 if unknown.
   */
  default long usedInodes() throws IOException {
    return 0;
  }

  /** Whether healthy files may share some of their extents, as reflinks and snapshots do. */
  default boolean sharesExtents() {
    return false;
  }

  /** Null if this type has no subvolumes. */
  default @Nullable Snapshots snapshots() throws IOException {
    return null;
  }

  /** The root directory. */
  Inode root() throws IOException;

  /** The path that a default mount shows as its root; null if that is the root directory. */
  default byte @Nullable [] defaultRoot() throws IOException {
    return null;
  }

  /** The inode with a number taken from a directory entry. */
  Inode inode(long number) throws IOException;

  /** Visits all entries but {@code .} and {@code ..} in disk order; damage can cause duplicates. */
  void list(Inode directory, EntryVisitor visitor) throws IOException;

  /**
   * Like {@link #list}, but includes {@linkplain #isStale stale} entries, so the result depends
   * only on the directory. The generation is 0 if the format's entries have none.
   */
  default void listWithStale(Inode directory, ReferenceVisitor visitor) throws IOException {
    list(directory, (name, inode) -> visitor.entry(name, inode, 0));
  }

  /** Whether an entry refers to an inode that is free, or that holds another file. */
  default boolean isStale(long inode, int generation) throws IOException {
    return false;
  }

  /** Whether an earlier version of the reader gave the same listing. May read all directories. */
  default boolean hasSameListingIn(String readerVersion) throws IOException {
    return false;
  }

  /** May load the start of a directory into a cache. Failures are left for {@link #list}. */
  default void prefetch(Inode directory) {}

  /** Visits a regular file's extents; throws {@link AbsentDataException} if its data is absent. */
  void extents(Inode file, ExtentVisitor visitor) throws IOException;

  /** Opens a regular file, with its holes; throws {@link AbsentDataException} if it has no data. */
  ByteSource open(Inode file) throws IOException;

  /** A symbolic link's target; empty when it is encrypted. */
  byte[] linkTarget(Inode link) throws IOException;

  /** The extended attributes in order of their names' bytes; empty for most. */
  List<Xattr> xattrs(Inode inode) throws IOException;

  /** Which of {@link #IMMUTABLE} and {@link #APPEND_ONLY} are set. */
  default int locks(Inode inode) throws IOException {
    return 0;
  }

  /** What a listing does not show of an inode; null for most. */
  default @Nullable Omission omission(Inode inode) throws IOException {
    return null;
  }

  /**
   * Visits the unused ranges, which could be dropped, in ascending order.
   *
   * @throws io.intarsia.formats.MalformedException if the allocation map is inconsistent, in which
   *     case nothing may be dropped
   * @throws io.intarsia.formats.UnsupportedException if a feature is not known to be safe
   */
  void freeSpace(RangeVisitor visitor) throws IOException;

  /** The offset where it ends; {@link Long#MAX_VALUE} if the reader offers no free space. */
  default long endOffset() throws IOException {
    return Long.MAX_VALUE;
  }

  /** Throws like {@link #freeSpace} if a snapshot or checksum may depend on a file's blocks. */
  void requireDroppable(Inode file) throws IOException;

  /**
   * Gives access to the inodes of this and an earlier state; returns null if the two cannot be
   * compared. If it throws because of damage, a full listing may still succeed.
   *
   * @param earlier an earlier state of this file system, opened by the same reader
   * @param changed the only ranges of the source in which the two may differ
   */
  default @Nullable InodeTable inodesSince(FileSystem earlier, RangeList changed)
      throws IOException {
    return null;
  }

  @FunctionalInterface
  interface EntryVisitor {
    /** The name is non-empty, has no zero byte or slash, and may be retained by the visitor. */
    void entry(byte[] name, long inodeNumber) throws IOException;
  }

  @FunctionalInterface
  interface ReferenceVisitor {
    void entry(byte[] name, long inodeNumber, int generation) throws IOException;
  }

  @FunctionalInterface
  interface ExtentVisitor {
    void extent(Extent extent) throws IOException;
  }

  @FunctionalInterface
  interface RangeVisitor {
    void range(long offset, long length) throws IOException;
  }
}
