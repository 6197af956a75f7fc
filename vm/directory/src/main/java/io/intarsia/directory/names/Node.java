package io.intarsia.directory.names;

import org.jspecify.annotations.Nullable;

/**
 * An inode. Times are Unix nanoseconds; mode and device are as in {@code stat}.
 *
 * @param above the parent of a directory
 * @param target of a symbolic link
 */
public record Node(
    long id,
    int mode,
    int user,
    int group,
    long links,
    long size,
    long accessed,
    long modified,
    long changed,
    int device,
    long above,
    byte @Nullable [] target,
    Bytes bytes) {
  public static final int TYPE = 0170000;
  public static final int DIRECTORY = 0040000;
  public static final int FILE = 0100000;
  public static final int SET_USER = 04000;
  public static final int SET_GROUP = 02000;
  private static final int GROUP_RUNS = 010;

  /**
   * The location of a file's data.
   *
   * @param written the number of its host file, or of its overlay if it has a content; 0 for none
   * @param firstLayer the first overlay layer that the content does not include
   * @param content the number of the backing content; 0 for none
   * @param contentBytes the valid length of the content; zeros follow
   */
  public record Bytes(long written, int firstLayer, long content, long contentBytes) {
    public static final Bytes NONE = new Bytes(0, 0, 0, 0);
  }

  /** A new node, whose host file {@code written} is created on the first write. */
  static Node of(long id, Tree.NewNode made, long above, long written) {
    long now = Names.now();
    byte[] target = made.target();
    return new Node(
        id,
        made.mode(),
        made.user(),
        made.group(),
        (made.mode() & TYPE) == DIRECTORY ? 2 : 1,
        target == null ? 0 : target.length,
        now,
        now,
        now,
        made.device(),
        above,
        target,
        new Bytes(written, 0, 0, 0));
  }

  /** A copy after a change of its data or entries. */
  Node modified(long time, long newSize, long newLinks) {
    return new Node(
        id, mode, user, group, newLinks, newSize, accessed, time, time, device, above, target,
        bytes);
  }

  /** The mode without setuid and setgid. */
  int modeWithoutRights() {
    boolean isForGroup = (mode & GROUP_RUNS) != 0; // else the bit means something else
    return mode & ~(isForGroup ? SET_USER | SET_GROUP : SET_USER);
  }

  public boolean isDirectory() {
    return (mode & TYPE) == DIRECTORY;
  }

  public boolean isFile() {
    return (mode & TYPE) == FILE;
  }
}
