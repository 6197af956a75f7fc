package io.intarsia.fuse.kernel;

import io.intarsia.fuse.node.ErrnoException;

/** Puts the structures of {@code linux/fuse.h} into replies. */
public final class Structures {
  private static final int ENTRY_BYTES = 128;
  private static final int DIRENT_BYTES = 24;
  private static final int USED_BLOCK_BYTES = 512;
  private static final int BLOCK_BYTES = 4096;
  private static final int MAX_NAME_BYTES = 255;

  private Structures() {}

  /** Writes a {@code struct fuse_entry_out} with the cache timeouts of the name and attributes. */
  public static void putEntry(
      Message message, long node, long nameSeconds, long statusSeconds, Status status) {
    message.putLong(node);
    message.putLong(0);
    message.putLong(nameSeconds);
    message.putLong(statusSeconds);
    message.putLong(0);
    putStatus(message, status);
  }

  /** Writes a negative entry, which the kernel caches for this long. */
  static void putNoEntry(Message message, long seconds) {
    message.putZeros(2 * Long.BYTES);
    message.putLong(seconds);
    message.putZeros(ENTRY_BYTES - 3 * Long.BYTES);
  }

  /** {@code struct fuse_attr_out}. */
  public static void putStatus(Message message, long seconds, Status status) {
    message.putLong(seconds);
    message.putLong(0);
    putStatus(message, status);
  }

  /** {@code struct fuse_attr}. */
  private static void putStatus(Message message, Status status) {
    message.putLong(status.id());
    message.putLong(status.size());
    message.putLong(Math.ceilDiv(status.usedBytes(), USED_BLOCK_BYTES));
    message.putLong(status.accessed().seconds());
    message.putLong(status.modified().seconds());
    message.putLong(status.changed().seconds());
    message.putInt(status.accessed().nanos());
    message.putInt(status.modified().nanos());
    message.putInt(status.changed().nanos());
    message.putInt(status.mode());
    message.putInt((int) status.links());
    message.putInt((int) status.user());
    message.putInt((int) status.group());
    message.putInt(status.device());
    message.putInt(status.blockBytes());
    message.putInt(0);
  }

  /** Writes {@code .} and {@code ..} (directory {@code parent}), at offsets 0 and 1. */
  public static void putDots(Message message, long directory, long parent) {
    for (long dots = message.getLong(8); dots < 2; dots++) {
      putNoAttributes(message);
      byte[] name = dots == 0 ? new byte[] {'.'} : new byte[] {'.', '.'};
      putName(message, dots == 0 ? directory : parent, dots + 1, name, Status.DIRECTORY);
    }
  }

  /** Precedes a name in a listing, and leaves it to the kernel to look the name up. */
  public static void putNoAttributes(Message message) {
    if (message.operation() == Operation.READDIRPLUS) {
      message.putZeros(ENTRY_BYTES);
    }
  }

  /** Whether the reply to a listing has room for one more name. */
  public static boolean hasRoom(Message message, byte[] name) {
    int length = DIRENT_BYTES + Math.ceilDiv(name.length, 8) * 8;
    boolean withEntry = message.operation() == Operation.READDIRPLUS;
    return message.length() + length + (withEntry ? ENTRY_BYTES : 0)
        <= Math.min(message.getInt(16), Message.MAX_DATA);
  }

  /** Writes a {@code struct fuse_dirent}; {@code next} is the offset after it. */
  public static void putName(Message message, long id, long next, byte[] name, int mode) {
    message.putLong(id);
    message.putLong(next);
    message.putInt(name.length);
    message.putInt(mode >>> 12);
    message.putBytes(name, name.length);
    message.putZeros(-name.length & 7);
  }

  /** An extended attribute, or their names. Callers first ask for the length with a size of 0. */
  public static void putSized(Message message, byte[] value) throws ErrnoException {
    int size = message.getInt(0);
    if (size == 0) {
      message.putInt(value.length);
      message.putInt(0);
    } else if (size < value.length || value.length > Message.MAX_DATA) {
      throw new ErrnoException(ErrnoException.ERANGE);
    } else {
      message.putBytes(value, value.length);
    }
  }

  /** Writes a {@code struct fuse_kstatfs}; with 0 files, {@code df} omits the mount. */
  public static void putSpace(Message message, long allBytes, long freeBytes, long files) {
    message.putLong(allBytes / BLOCK_BYTES);
    message.putLong(freeBytes / BLOCK_BYTES);
    message.putLong(freeBytes / BLOCK_BYTES);
    message.putLong(files);
    message.putLong(files);
    message.putInt(BLOCK_BYTES);
    message.putInt(MAX_NAME_BYTES);
    message.putInt(BLOCK_BYTES);
    message.putZeros(7 * Integer.BYTES);
  }
}
