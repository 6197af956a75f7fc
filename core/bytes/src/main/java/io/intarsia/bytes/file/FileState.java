package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a file was changed or replaced, within the resolution of its timestamps. Times are
 * Unix nanoseconds; the size is in bytes, and 0 for a block device.
 */
public record FileState(long size, long mtimeNanos, long ctimeNanos, long inode, long device) {
  private static final int TYPE_MASK = 0170000;
  private static final int REGULAR = 0100000;
  private static final int BLOCK_DEVICE = 0060000;

  public static FileState of(Path path) throws IOException {
    Map<String, Object> attributes =
        Files.readAttributes(path, "unix:size,lastModifiedTime,ctime,ino,dev");
    return new FileState(
        (Long) attribute(attributes, "size"),
        nanos(attribute(attributes, "lastModifiedTime")),
        nanos(attribute(attributes, "ctime")),
        (Long) attribute(attributes, "ino"),
        (Long) attribute(attributes, "dev"));
  }

  public boolean sameFile(FileState other) {
    return inode == other.inode && device == other.device;
  }

  void requireSameFile(FileState expected, Path path) throws IOException {
    if (!sameFile(expected)) {
      throw new IOException(path + " was replaced by another file while it was being read");
    }
  }

  static boolean isRegular(Path path) throws IOException {
    return type(path) == REGULAR;
  }

  public static boolean isBlockDevice(Path path) throws IOException {
    return type(path) == BLOCK_DEVICE;
  }

  private static int type(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:mode") & TYPE_MASK;
  }

  private static long nanos(Object time) {
    return ((FileTime) time).to(TimeUnit.NANOSECONDS);
  }

  private static Object attribute(Map<String, Object> attributes, String name) {
    return Objects.requireNonNull(attributes.get(name), name);
  }
}
