package io.intarsia.formats.filesystem;

import org.jspecify.annotations.Nullable;

/** Decodes {@code st_mode}, as most Unix file systems store it. */
public final class UnixMode {
  private UnixMode() {}

  /** The file type in a mode, or null if it is invalid. */
  public static @Nullable FileType type(int mode) {
    return switch (mode & 0170000) {
      case 0010000 -> FileType.FIFO;
      case 0020000 -> FileType.CHARACTER_DEVICE;
      case 0040000 -> FileType.DIRECTORY;
      case 0060000 -> FileType.BLOCK_DEVICE;
      case 0100000 -> FileType.FILE;
      case 0120000 -> FileType.SYMLINK;
      case 0140000 -> FileType.SOCKET;
      default -> null;
    };
  }
}
