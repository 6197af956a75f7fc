package io.intarsia.fuse.library;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.library.tree.PathNumber;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Where something is in the mount that no disk has, and what it shares with what is around it.
 *
 * @param number of its path
 * @param access whom all that is not in a stored tree is for; it may change
 * @param time of the last change, in seconds since 1970-01-01T00:00:00Z
 */
record Place(long number, Supplier<Access> access, long time) {

  /** A name in this directory. */
  Place child(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    return new Place(PathNumber.child(number, bytes), access, time);
  }

  /** The same for others. */
  Place with(Supplier<Access> others) {
    return new Place(number, others, time);
  }

  /**
   * The same with another time.
   *
   * @param created RFC 3339
   */
  Place at(String created) {
    return new Place(number, access, Instant.parse(created).getEpochSecond());
  }

  /**
   * What {@code stat} says.
   *
   * @param rights of each user and group that has any, 0 to 7
   */
  Attributes attributes(FileType type, int rights, long size) {
    Access now = access.get();
    return new Attributes(
        number, type, now.mode(type, rights), now.owner(), now.group(), size, time);
  }
}
