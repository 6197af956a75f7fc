package io.intarsia.fuse.kernel;

/** Tasks that the kernel can delegate to a file system. */
public enum Duty {
  /** Stores POSIX ACLs and applies the umask. */
  ACCESS_LISTS(1 << 6 | 1 << 20),

  /** Resolves forgotten nodes through {@code .} and {@code ..}, as NFS export requires. */
  FORGOTTEN_NODES(1 << 4),

  /** Clears setuid bits and capabilities on change, which saves a request per write. */
  RIGHTS_OF_PROGRAMS(1 << 28);

  final int flags;

  Duty(int flags) {
    this.flags = flags;
  }
}
