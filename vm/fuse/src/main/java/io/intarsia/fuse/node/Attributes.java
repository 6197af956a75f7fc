package io.intarsia.fuse.node;

import io.intarsia.formats.filesystem.FileType;

/** A node's {@code stat} data. The mode is 0 to 07777; times are Unix seconds. */
public record Attributes(
    long inode,
    FileType type,
    int mode,
    int links,
    long uid,
    long gid,
    long size,
    long mtimeSeconds,
    int mtimeNanos,
    int deviceMajor,
    int deviceMinor) {

  /** For a file or directory with one link that is not a device. */
  public Attributes(
      long inode, FileType type, int mode, long uid, long gid, long size, long mtimeSeconds) {
    this(inode, type, mode, 1, uid, gid, size, mtimeSeconds, 0, 0, 0);
  }
}
