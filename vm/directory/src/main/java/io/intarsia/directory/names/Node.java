package io.intarsia.directory.names;

import org.jspecify.annotations.Nullable;

/**
 * A file, a directory or anything else that has names. Times are in nanoseconds since 1970.
 *
 * @param mode type and permission bits, as {@code stat} has them
 * @param device of device files, as {@code stat} has it
 * @param above the directory that a directory is in
 * @param target of a symbolic link
 * @param bytes where the bytes of a regular file are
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
   * Where the bytes of a file are.
   *
   * @param written number of what lies on the host: the whole file, or an overlay if there is a
   *     content below it; 0 for nothing
   * @param firstLayer the first layer of the overlay that the content does not have
   * @param content number of the content that the file stands on; 0 for none
   * @param contentBytes how much of it counts, from its beginning; zeros follow
   */
  public record Bytes(long written, int firstLayer, long content, long contentBytes) {
    public static final Bytes NONE = new Bytes(0, 0, 0, 0);
  }

  /**
   * A new one.
   *
   * @param written the number of its file on the host, which is made when it is written
   */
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

  /** The same after a change of its bytes or entries. */
  Node modified(long time, long newSize, long newLinks) {
    return new Node(
        id, mode, user, group, newLinks, newSize, accessed, time, time, device, above, target,
        bytes);
  }

  /** The mode without the bits that give a program the rights of the file's owner or group. */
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
