package io.intarsia.formats.filesystem;

import org.jspecify.annotations.Nullable;

/** The seven POSIX file types. */
public enum FileType {
  FILE(0, "file"),
  DIRECTORY(1, "dir"),
  SYMLINK(2, "symlink"),
  CHARACTER_DEVICE(3, "char"),
  BLOCK_DEVICE(4, "block"),
  FIFO(5, "fifo"),
  SOCKET(6, "socket");

  private static final FileType[] VALUES = values();

  private final int code;
  private final String label;

  FileType(int code, String label) {
    this.code = code;
    this.label = label;
  }

  /** The number that represents this value in stored formats. */
  public int code() {
    return code;
  }

  /** The value with this {@link #code}, or null if there is none. */
  public static @Nullable FileType ofCode(int code) {
    for (FileType value : VALUES) {
      if (value.code == code) {
        return value;
      }
    }
    return null;
  }

  /** The name in listings and JSON. */
  public String label() {
    return label;
  }
}
