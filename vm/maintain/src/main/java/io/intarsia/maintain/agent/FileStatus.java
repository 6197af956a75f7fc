package io.intarsia.maintain.agent;

import io.intarsia.library.error.LibraryException;

/** What {@code stat} says about a file; {@code blocks} have 512 bytes. */
public record FileStatus(
    long device,
    long inode,
    int mode,
    long links,
    long uid,
    long gid,
    long deviceNumber,
    long size,
    long blocks,
    Time accessed,
    Time modified,
    Time changed) {
  public static final int TYPE_BITS = 0170000;
  public static final int FIFO = 0010000;
  public static final int CHARACTER_DEVICE = 0020000;
  public static final int DIRECTORY = 0040000;
  public static final int BLOCK_DEVICE = 0060000;
  public static final int FILE = 0100000;
  public static final int SYMLINK = 0120000;
  public static final int SOCKET = 0140000;

  private static final int MAX_MODE = 0177777;
  private static final int MAX_NANOS = 999_999_999;

  /** Since 1970. */
  public record Time(long seconds, int nanos) {
    public boolean isAfter(Time other) {
      return seconds != other.seconds ? seconds > other.seconds : nanos > other.nanos;
    }
  }

  public static FileStatus read(Reply reply) throws LibraryException {
    FileStatus status =
        new FileStatus(
            reply.number(),
            reply.number(),
            reply.number(MAX_MODE),
            reply.number(),
            reply.number(),
            reply.number(),
            reply.number(),
            reply.number(),
            reply.number(),
            new Time(reply.number(), reply.number(MAX_NANOS)),
            new Time(reply.number(), reply.number(MAX_NANOS)),
            new Time(reply.number(), reply.number(MAX_NANOS)));
    Reply.require(status.size >= 0);
    return status;
  }

  public int type() {
    return mode & TYPE_BITS;
  }

  public int permissions() {
    return mode & ~TYPE_BITS;
  }

  public boolean isFile() {
    return type() == FILE;
  }

  public boolean isDirectory() {
    return type() == DIRECTORY;
  }

  public boolean isLink() {
    return type() == SYMLINK;
  }
}
