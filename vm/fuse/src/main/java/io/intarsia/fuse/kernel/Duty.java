package io.intarsia.fuse.kernel;

/** What the kernel leaves to a mount that can do it. */
public enum Duty {
  /** It keeps POSIX access lists, and applies masks of permissions by itself. */
  ACCESS_LISTS(1 << 6 | 1 << 20),

  /**
   * It finds nodes by numbers that the kernel has forgotten, as handles of NFS need it: by the
   * names {@code .} and {@code ..} in a node.
   */
  FORGOTTEN_NODES(1 << 4),

  /** It takes set-user-id bits and capabilities from files that change. Else each write asks. */
  RIGHTS_OF_PROGRAMS(1 << 28);

  final int flags;

  Duty(int flags) {
    this.flags = flags;
  }
}
