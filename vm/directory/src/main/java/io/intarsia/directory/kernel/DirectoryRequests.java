package io.intarsia.directory.kernel;

import io.intarsia.directory.files.HostFiles;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeAttributes;
import io.intarsia.directory.names.Tree;
import io.intarsia.fuse.kernel.Capability;
import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.kernel.Requests;
import io.intarsia.fuse.kernel.Structures;
import io.intarsia.fuse.node.ErrnoException;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;

/** Answers all requests about a directory. Thread-safe. */
public final class DirectoryRequests implements Requests {
  private final Names names;
  private final Tree tree;
  private final HostFiles host;
  private final NameRequests byName;
  private final PrivilegeRemover privileges;
  private final FileRequests files;
  private final AttributeRequests attributes;

  public DirectoryRequests(OpenFiles open, FileAttributes commands) {
    this.names = open.names();
    this.tree = new Tree(names);
    this.host = open.host();
    Reply reply = new Reply(names, open);
    this.byName = new NameRequests(names, tree, open, reply);
    NodeAttributes nodeAttributes = new NodeAttributes(names);
    this.privileges = new PrivilegeRemover(nodeAttributes);
    this.files = new FileRequests(open, commands.storer(), privileges);
    this.attributes =
        new AttributeRequests(names, nodeAttributes, open, commands, privileges, reply);
  }

  @Override
  public boolean answer(Message message) throws IOException {
    switch (message.operation()) {
      case LOOKUP -> byName.lookup(message);
      case FORGET, BATCH_FORGET -> {
        return false; // node IDs are never reused
      }
      case GETATTR -> attributes.status(message);
      case SETATTR -> attributes.change(message);
      case READLINK -> byName.target(message);
      case SYMLINK -> byName.symlink(message);
      case MKNOD -> byName.makeNode(message);
      case MKDIR -> byName.makeDirectory(message);
      case UNLINK -> byName.remove(message, false);
      case RMDIR -> byName.remove(message, true);
      case RENAME -> byName.rename(message, 0, 8);
      case RENAME2 -> byName.rename(message, message.getInt(8), 16);
      case LINK -> byName.link(message);
      case OPEN -> files.open(message);
      case READ -> files.read(message);
      case WRITE -> files.write(message);
      case STATFS -> space(message);
      case RELEASE -> files.release(message);
      case FSYNC -> files.sync(message);
      case SETXATTR -> attributes.put(message);
      case GETXATTR -> attributes.value(message);
      case LISTXATTR -> attributes.list(message);
      case REMOVEXATTR -> attributes.remove(message);
      case OPENDIR -> message.putZeros(16);
      case READDIR, READDIRPLUS -> byName.list(message);
      case RELEASEDIR, DESTROY -> {} // nothing is kept
      case FSYNCDIR -> names.sync();
      case CREATE -> create(message);
      case FALLOCATE -> files.allocate(message);
      case LSEEK -> files.seek(message);
      case COPY_FILE_RANGE -> files.copy(message);
      default -> throw new ErrnoException(ErrnoException.ENOSYS);
    }
    return true;
  }

  private void create(Message message) throws IOException {
    Node node =
        byName.createNode(
            message, message.getName(16), message.getInt(4), message.getInt(8), 0, null);
    if ((node.mode() & (Node.SETUID | Node.SETGID)) == 0) {
      privileges.markUnprivileged(node.id());
    }
    byName.put(message, node);
    files.opened(message, node.id());
  }

  private void space(Message message) throws IOException {
    HostFiles.Space space = host.space();
    Structures.putSpace(message, space.allBytes(), space.freeBytes(), Integer.MAX_VALUE);
  }

  @Override
  public Set<Capability> capabilities() {
    return EnumSet.allOf(Capability.class);
  }

  @Override
  public String path(long node) {
    try {
      return tree.path(node);
    } catch (IOException e) {
      return "file " + node;
    }
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
