package io.intarsia.maintain.mount;

import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.kernel.Operation;
import io.intarsia.fuse.kernel.Status;
import io.intarsia.fuse.kernel.Structures;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.Reply;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.mount.ServedNodes.Node;
import java.io.IOException;
import java.util.Arrays;

/**
 * Answers the requests about a file's attributes. Offsets are those of {@code linux/fuse.h}.
 *
 * <p>The kernel lets only root and a file's owner set an ACL, which is also how cp and install set
 * a mode. For an ordinary {@code mountOwner}, all replies therefore name that user as the owner,
 * and none is cached. Only {@code stat} gets the real owner, once a new file has been closed.
 */
record ServedAttributes(ImageFiles files, long mountOwner) {
  /** Only this mount changes the files, but one change can affect the attributes of another. */
  private static final long CACHE_SECONDS = 1;

  private static final int MODE = 1;
  private static final int UID = 1 << 1;
  private static final int GID = 1 << 2;
  private static final int SIZE = 1 << 3;
  private static final int ATIME = 1 << 4;
  private static final int MTIME = 1 << 5;
  private static final int HANDLE = 1 << 6;
  private static final int MAX_VALUE_BYTES = 64 << 10;
  private static final int BLOCK_BYTES = 256 << 10;
  private static final int GET_FLAGS = 0x80086601;
  private static final int SET_FLAGS = 0x40086602;
  private static final int GET_XFLAGS = 0x801C581F;
  private static final int XFLAGS_BYTES = 28;

  long cacheSeconds() {
    return mountOwner == 0 ? CACHE_SECONDS : 0;
  }

  FileStatus status(Object target) throws IOException {
    return FileStatus.read(files.call(Call.STAT, target, false));
  }

  /** The target of a link, as the host sees it. */
  String target(Node link) throws IOException {
    String path = link.path();
    int depth = (int) path.chars().filter(each -> each == '/').count() - 1;
    return GuestLinks.shown(files.call(Call.READLINK, path).path(), depth);
  }

  /** cpio and others read only as much of a link's target as its size says. */
  Status toFuse(Node node, FileStatus file, Message request) throws IOException {
    boolean showsOwner =
        mountOwner == 0 || (request.operation() == Operation.GETATTR && !node.isBeingCreated);
    return new Status(
        inode(file.device(), file.inode()),
        file.mode(),
        file.links(),
        showsOwner ? file.uid() : mountOwner,
        file.gid(),
        (int) file.deviceNumber(),
        file.isLink() ? target(node).length() : file.size(),
        file.blocks() * 512,
        time(file.accessed()),
        time(file.modified()),
        time(file.changed()),
        BLOCK_BYTES);
  }

  /** One mount shows several file systems, whose inode numbers overlap. */
  static long inode(long device, long inode) {
    return inode ^ (device << 44);
  }

  private static Status.Time time(FileStatus.Time time) {
    return new Status.Time(time.seconds(), time.nanos());
  }

  void get(Node node, Message message) throws IOException {
    Structures.putStatus(message, cacheSeconds(), toFuse(node, status(node.target()), message));
  }

  void set(Node node, Message message) throws IOException {
    int valid = message.getInt(0);
    Object target = node.target();
    if ((valid & (UID | GID)) != 0) {
      long uid = (valid & UID) == 0 ? -1 : Integer.toUnsignedLong(message.getInt(76));
      long gid = (valid & GID) == 0 ? -1 : Integer.toUnsignedLong(message.getInt(80));
      files.call(Call.CHOWN, target, uid, gid);
    }
    if ((valid & MODE) != 0) {
      files.call(Call.CHMOD, target, message.getInt(68) & ~FileStatus.TYPE_BITS);
    }
    if ((valid & SIZE) != 0) {
      Object writable = (valid & HANDLE) == 0 ? node.path() : message.getLong(8);
      files.call(Call.TRUNCATE, writable, message.getLong(16));
    }
    if ((valid & (ATIME | MTIME)) != 0) {
      FileStatus.Time accessed =
          (valid & ATIME) == 0 ? status(target).accessed() : time(message, 32, 56);
      FileStatus.Time modified =
          (valid & MTIME) == 0 ? status(target).modified() : time(message, 40, 60);
      files.call(
          Call.UTIMES,
          target,
          accessed.seconds(),
          accessed.nanos(),
          modified.seconds(),
          modified.nanos());
    }
    get(node, message);
  }

  private static FileStatus.Time time(Message message, int seconds, int nanos) {
    return new FileStatus.Time(message.getLong(seconds), message.getInt(nanos));
  }

  void getExtended(Node node, Message message) throws IOException {
    Reply value = files.call(Call.GETXATTR, node.target(), message.getName(8));
    Structures.putSized(message, value.bytes(MAX_VALUE_BYTES));
  }

  void listExtended(Node node, Message message) throws IOException {
    StringBuilder names = new StringBuilder();
    for (Reply reply = files.call(Call.LISTXATTR, node.target()); reply.hasMore(); ) {
      names.append(reply.path()).append('\0');
    }
    Structures.putSized(message, RawText.bytes(names.toString()));
  }

  void setExtended(Node node, Message message) throws IOException {
    byte[] name = message.getName(8);
    int length = message.getInt(0);
    byte[] value = Arrays.copyOf(message.getBytes(8 + name.length + 1, length), length);
    files.call(Call.SETXATTR, node.target(), name, value, message.getInt(4));
  }

  /**
   * For {@code lsattr} and {@code chattr}. The kernel asks for the extended flags before a change.
   */
  void control(Node node, Message message) throws IOException {
    int command = message.getInt(12);
    if (command != GET_FLAGS && command != SET_FLAGS && command != GET_XFLAGS) {
      throw new ErrnoException(SystemCallException.ENOTTY);
    }
    try (ImageFile file = files.open(node.path())) {
      long wanted = command == SET_FLAGS ? Integer.toUnsignedLong(message.getInt(32)) : -1;
      int flags = (int) file.call(Call.FLAGS, wanted).number();
      message.putZeros(4 * Integer.BYTES);
      if (command == GET_FLAGS) {
        message.putInt(flags);
      } else if (command == GET_XFLAGS) {
        message.putInt((flags & 0x30) >> 1); // immutable and append-only
        message.putZeros(XFLAGS_BYTES - Integer.BYTES);
      }
    }
  }
}
