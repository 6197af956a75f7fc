package io.intarsia.maintain.mount;

import io.intarsia.fuse.kernel.Capability;
import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.kernel.Requests;
import io.intarsia.fuse.kernel.Structures;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.Space;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.mount.ServedNodes.Name;
import io.intarsia.maintain.mount.ServedNodes.Node;
import io.intarsia.maintain.system.OpenSystem;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Passes the kernel's requests on to an opened system, one at a time. */
final class ServedRequests implements Requests {
  private static final int OPEN_FLAGS =
      ImageFile.WRITE
          | ImageFile.READ_WRITE
          | ImageFile.EXCLUSIVE
          | ImageFile.TRUNCATE
          | ImageFile.APPEND;

  private final OpenSystem system;
  private final ImageFiles files;
  private final ServedNodes nodes = new ServedNodes();
  private final ServedNames names;
  private final ServedAttributes attributes;

  /** By their descriptors, which are also the kernel's handles. */
  private final Map<Long, ImageFile> open = new HashMap<>();

  private boolean isClosed;

  ServedRequests(OpenSystem system, long mountOwner) {
    this.system = system;
    this.files = system.files();
    this.names = new ServedNames(files, nodes, mountOwner);
    this.attributes = new ServedAttributes(files, mountOwner);
  }

  @Override
  public Set<Capability> capabilities() {
    // Links are not cached, because their targets depend on their depth.
    return Set.of(
        Capability.HANDLE_KILLPRIV,
        attributes.mountOwner() == 0 ? Capability.POSIX_ACL : Capability.DONT_MASK);
  }

  @Override
  public int threads() {
    return 1;
  }

  @Override
  public synchronized String path(long node) {
    try {
      return RawText.decode(nodes.get(node).path());
    } catch (ErrnoException e) {
      return "a deleted file";
    }
  }

  @Override
  public synchronized boolean answer(Message message) throws IOException {
    try {
      return dispatch(message);
    } catch (SystemCallException e) {
      throw new ErrnoException(e.number());
    } catch (LibraryException e) {
      throw new IOException(e.getMessage(), e); // an I/O error for the program
    }
  }

  private boolean dispatch(Message message) throws IOException {
    switch (message.operation()) {
      case FORGET -> nodes.forget(message.node(), message.getLong(0));
      case BATCH_FORGET -> {
        for (int i = 0; i < message.getInt(0); i++) {
          nodes.forget(message.getLong(8 + 16 * i), message.getLong(16 + 16 * i));
        }
      }
      default -> {
        if (isClosed) {
          throw new ErrnoException(ErrnoException.EIO);
        }
        reply(message);
        return true;
      }
    }
    return false;
  }

  private void reply(Message message) throws IOException {
    switch (message.operation()) {
      case LOOKUP -> names.lookUp(names.name(message, 0), message);
      case MKDIR -> names.makeDirectory(message);
      case MKNOD -> names.makeNode(message);
      case SYMLINK -> names.makeSymlink(message);
      case READLINK -> names.readLink(message);
      case LINK -> names.link(message);
      case UNLINK -> names.remove(Call.UNLINK, message);
      case RMDIR -> names.remove(Call.RMDIR, message);
      case RENAME, RENAME2 -> names.rename(message);
      case OPENDIR -> names.openDirectory(message);
      case READDIR, READDIRPLUS -> names.list(message);
      case RELEASEDIR -> names.closeDirectory(message);
      case GETATTR -> attributes.get(node(message), message);
      case SETATTR -> attributes.set(node(message), message);
      case GETXATTR -> attributes.getExtended(node(message), message);
      case SETXATTR -> attributes.setExtended(node(message), message);
      case LISTXATTR -> attributes.listExtended(node(message), message);
      case REMOVEXATTR -> files.call(Call.REMOVEXATTR, node(message).target(), message.getName(0));
      case IOCTL -> attributes.control(node(message), message);
      case CREATE -> create(message);
      case OPEN -> opened(node(message), open(node(message).path(), message, 0), message);
      case READ -> read(message);
      case WRITE -> write(message);
      case FALLOCATE ->
          file(message)
              .call(Call.FALLOCATE, message.getInt(24), message.getLong(8), message.getLong(16));
      case FSYNC -> file(message).call(Call.FSYNC);
      case FSYNCDIR -> syncDirectory(message);
      case FLUSH -> flush(message);
      case RELEASE -> release(message);
      case STATFS -> space(message);
      case ACCESS, DESTROY -> {}
      default -> throw new ErrnoException(ErrnoException.ENOSYS);
    }
  }

  private Node node(Message message) throws ErrnoException {
    return nodes.get(message.node());
  }

  private ImageFile file(Message message) throws ErrnoException {
    ImageFile file = open.get(message.getLong(0));
    if (file == null) {
      throw new ErrnoException(ErrnoException.EIO);
    }
    return file;
  }

  private ImageFile open(String path, Message message, int create) throws IOException {
    return files.open(path, (message.getInt(0) & OPEN_FLAGS) | create, message.getInt(4) & 07777);
  }

  private void create(Message message) throws IOException {
    Name name = names.name(message, 16);
    names.useUmask(message.getInt(8));
    ImageFile file = open(name.path(), message, ImageFile.CREATE);
    open.put((long) file.descriptor(), file); // so that it is closed even if the rest fails
    Node node = names.created(name, message);
    node.isBeingCreated = true;
    opened(node, file, message);
  }

  private void opened(Node node, ImageFile file, Message message) {
    open.put((long) file.descriptor(), file);
    node.open.add(file);
    message.putLong(file.descriptor());
    message.putLong(0);
  }

  private void read(Message message) throws IOException {
    int wanted = Math.min(message.getInt(16), Message.MAX_DATA);
    byte[] bytes = file(message).read(message.getLong(8), wanted);
    message.putBytes(bytes, bytes.length);
  }

  private void write(Message message) throws IOException {
    system.requireNoLostWrites(); // the back end would go on filling its cache
    int length = message.getInt(16);
    file(message).write(message.getLong(8), message.getBytes(40, length), 0, length);
    message.putInt(length);
    message.putInt(0);
  }

  /** Syncing the root directory saves everything. */
  private void syncDirectory(Message message) throws IOException {
    if (message.node() == ServedNodes.ROOT) {
      system.save();
      return;
    }
    try (ImageFile directory = files.open(node(message).path())) {
      directory.call(Call.FSYNC);
    }
  }

  /** Unlike a release, this precedes the return of {@code close}. Root has no use for it. */
  private void flush(Message message) throws IOException {
    node(message).isBeingCreated = false;
    if (attributes.mountOwner() == 0) {
      throw new ErrnoException(ErrnoException.ENOSYS);
    }
  }

  private void release(Message message) throws IOException {
    try (ImageFile file = file(message)) {
      open.remove(message.getLong(0));
      node(message).open.remove(file);
    }
  }

  private void space(Message message) throws IOException {
    Space space = Space.of(files, node(message).path());
    Structures.putSpace(
        message, space.allBytes(), space.freeBytes(), Math.max(1, space.freeFiles()));
  }

  /** Programs that still use the mount get I/O errors from now on. */
  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    List<ImageFile> remaining = List.copyOf(open.values());
    open.clear();
    for (ImageFile file : remaining) {
      file.close();
    }
    names.useUmask(0);
  }
}
