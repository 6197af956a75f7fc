package io.intarsia.fuse.kernel;

import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.fuse.node.FuseNode;
import java.io.IOException;
import java.util.Set;

/** Requests for a tree that only this program changes. Thread-safe. */
final class TreeRequests implements Requests {
  private final Nodes nodes;
  private final OpenFiles files = new OpenFiles();
  private final Operations operations;
  private final boolean checksModes;

  /** With {@code checksModes}, file modes and ACLs are enforced. */
  TreeRequests(FuseNode top, boolean checksModes) {
    this.checksModes = checksModes;
    this.nodes = new Nodes(top);
    this.operations = new Operations(nodes, files);
  }

  @Override
  public Set<Capability> capabilities() {
    return checksModes
        ? Set.of(Capability.CACHE_SYMLINKS, Capability.POSIX_ACL)
        : Set.of(Capability.CACHE_SYMLINKS);
  }

  @Override
  public String path(long node) {
    return nodes.path(node);
  }

  @Override
  public void close() throws IOException {
    files.closeAll();
  }

  @Override
  public boolean answer(Message message) throws IOException {
    switch (message.operation()) {
      case LOOKUP -> operations.lookup(message);
      case FORGET -> {
        nodes.forget(message.node(), message.getLong(0));
        return false;
      }
      case BATCH_FORGET -> {
        operations.forgetMany(message);
        return false;
      }
      case GETATTR -> operations.attributes(message);
      case SETATTR -> operations.changeAttributes(message);
      case READLINK -> operations.target(message);
      case OPEN -> operations.open(message);
      case READ -> operations.read(message);
      case WRITE -> operations.write(message);
      case STATFS -> Structures.putSpace(message, 0, 0, 0);
      case RELEASE -> operations.release(message);
      case FSYNC -> operations.sync(message);
      case GETXATTR -> operations.xattr(message);
      case LISTXATTR -> operations.xattrs(message);
      case OPENDIR -> operations.openDirectory(message);
      case READDIR, READDIRPLUS -> operations.list(message);
      case RELEASEDIR, FSYNCDIR, DESTROY -> {} // nothing is kept
      case ACCESS -> operations.mayAccess(message);
      case FALLOCATE -> operations.allocate(message);
      case LSEEK -> operations.seek(message);
      case INIT, FLUSH, IOCTL, COPY_FILE_RANGE, UNKNOWN ->
          throw new ErrnoException(ErrnoException.ENOSYS);
      default ->
          throw new ErrnoException(ErrnoException.EROFS); // all others change names or attributes
    }
    return true;
  }
}
