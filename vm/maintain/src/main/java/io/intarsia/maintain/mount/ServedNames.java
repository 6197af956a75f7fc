package io.intarsia.maintain.mount;

import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.kernel.Operation;
import io.intarsia.fuse.kernel.Structures;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.mount.ServedNodes.Name;
import io.intarsia.maintain.mount.ServedNodes.Node;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Answers the requests about directories. Offsets are those of {@code linux/fuse.h}. */
final class ServedNames {
  private static final int RENAME_NOREPLACE = 1;
  private static final int MAX_TARGET_BYTES = 4095;

  private final ImageFiles files;
  private final ServedNodes nodes;
  private final ServedAttributes attributes;
  private final long mountOwner;
  private final Map<Long, Listing> listings = new HashMap<>();
  private long lastHandle;
  private int umask;

  private record Listing(FileStatus directory, List<ImageFiles.Entry> entries) {}

  ServedNames(ImageFiles files, ServedNodes nodes, long mountOwner) {
    this.files = files;
    this.nodes = nodes;
    this.attributes = new ServedAttributes(files, mountOwner);
    this.mountOwner = mountOwner;
  }

  Name name(Message message, int offset) throws ErrnoException {
    return new Name(nodes.get(message.node()), RawText.of(message.getName(offset)));
  }

  Node lookUp(Name name, Message message) throws IOException {
    long seconds = attributes.cacheSeconds();
    // Without a cache, each path costs a lookup of each directory, whose attributes are discarded.
    FileStatus known = seconds == 0 ? nodes.knownDirectory(name) : null;
    FileStatus status = known != null ? known : attributes.status(name.path());
    Node node = nodes.register(name, status);
    Structures.putEntry(
        message, node.id, seconds, seconds, attributes.toFuse(node, status, message));
    return node;
  }

  /** Whoever has mounted the image acts as its root. Other users own what they create. */
  Node created(Name name, Message message) throws IOException {
    long user = Integer.toUnsignedLong(message.user());
    if (user != mountOwner) {
      files.call(Call.CHOWN, name.path(), user, Integer.toUnsignedLong(message.group()));
    }
    return lookUp(name, message);
  }

  /** Leaves it to the image's file system to choose between the umask and a default ACL. */
  void useUmask(int mask) throws IOException {
    if (mask != umask) {
      files.call(Call.UMASK, mask);
      umask = mask;
    }
  }

  void makeDirectory(Message message) throws IOException {
    Name name = name(message, 8);
    useUmask(message.getInt(4));
    files.call(Call.MKDIR, name.path(), message.getInt(0));
    created(name, message);
  }

  void makeNode(Message message) throws IOException {
    Name name = name(message, 16);
    useUmask(message.getInt(8));
    files.call(
        Call.MKNOD, name.path(), message.getInt(0), Integer.toUnsignedLong(message.getInt(4)));
    created(name, message);
  }

  void makeSymlink(Message message) throws IOException {
    Name name = name(message, 0);
    String target = RawText.of(message.getName(name.name().length() + 1));
    files.call(Call.SYMLINK, GuestLinks.stored(target), name.path());
    created(name, message);
  }

  void readLink(Message message) throws IOException {
    String target = attributes.target(nodes.get(message.node()));
    if (target.length() > MAX_TARGET_BYTES) {
      throw new ErrnoException(ErrnoException.ENAMETOOLONG);
    }
    message.putBytes(RawText.bytes(target), target.length());
  }

  void link(Message message) throws IOException {
    Name name = name(message, 8);
    files.call(Call.LINK, nodes.get(message.getLong(0)).path(), name.path());
    lookUp(name, message);
  }

  void remove(Call call, Message message) throws IOException {
    Name name = name(message, 0);
    files.call(call, name.path());
    nodes.remove(name);
  }

  void rename(Message message) throws IOException {
    boolean hasFlags = message.operation() == Operation.RENAME2;
    int flags = hasFlags ? message.getInt(8) : 0;
    if ((flags & ~RENAME_NOREPLACE) != 0) {
      throw new ErrnoException(ErrnoException.EINVAL);
    }
    int offset = hasFlags ? 16 : 8;
    Name from = name(message, offset);
    byte[] newName = message.getName(offset + from.name().length() + 1);
    Name to = new Name(nodes.get(message.getLong(0)), RawText.of(newName));
    files.call(Call.RENAME, from.path(), to.path(), flags);
    nodes.rename(from, to);
  }

  void openDirectory(Message message) {
    message.putLong(++lastHandle);
    message.putLong(0);
  }

  /** Rereads the directory for each request at offset 0, as after {@code rewinddir}. */
  void list(Message message) throws IOException {
    long handle = message.getLong(0);
    long offset = message.getLong(8);
    Listing listing = listings.get(handle);
    if (listing == null || offset == 0) {
      String path = nodes.get(message.node()).path();
      listing = new Listing(attributes.status(path), files.list(path));
      listings.put(handle, listing);
    }
    long device = listing.directory.device();
    long own = ServedAttributes.inode(device, listing.directory.inode());
    Structures.putDots(message, own, own);
    for (long i = Math.max(0, offset - 2); i < listing.entries.size(); i++) {
      ImageFiles.Entry entry = listing.entries.get((int) i);
      byte[] name = RawText.bytes(entry.name());
      if (!Structures.hasRoom(message, name)) {
        break;
      }
      Structures.putNoAttributes(message);
      Structures.putName(
          message, ServedAttributes.inode(device, entry.inode()), i + 3, name, entry.type());
    }
  }

  void closeDirectory(Message message) {
    listings.remove(message.getLong(0));
  }
}
