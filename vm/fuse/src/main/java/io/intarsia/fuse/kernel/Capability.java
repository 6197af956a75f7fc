package io.intarsia.fuse.kernel;

/** Optional capabilities that a file system requests in {@code FUSE_INIT}. */
public enum Capability {
  /** Stores POSIX ACLs and applies the umask. */
  POSIX_ACL(1 << 6 | 1 << 20),

  /** Applies the umask, which a default ACL overrides. */
  DONT_MASK(1 << 6),

  /** Resolves forgotten nodes through {@code .} and {@code ..}, as NFS export requires. */
  EXPORT_SUPPORT(1 << 4),

  /** Clears setuid bits and capabilities on change, which saves a request per write. */
  HANDLE_KILLPRIV(1 << 28),

  /** A link's target never changes, so the kernel may keep it. */
  CACHE_SYMLINKS(1 << 23);

  final int flags;

  Capability(int flags) {
    this.flags = flags;
  }
}
