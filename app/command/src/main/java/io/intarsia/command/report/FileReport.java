package io.intarsia.command.report;

import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.view.ListedFile;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public final class FileReport {
  private static final int SIZE_WIDTH = 10;
  private static final int ID_WIDTH = 6;
  private static final int SET_UID = 04000;
  private static final int SET_GID = 02000;
  private static final int STICKY = 01000;

  private FileReport() {}

  public static void text(TextOutput text, ListedFile file) throws IOException {
    text.print(modeLetters(file.type(), file.mode())).print(" ");
    text.print(padded(Long.toString(file.uid()), ID_WIDTH)).print(" ");
    text.print(padded(Long.toString(file.gid()), ID_WIDTH)).print(" ");
    sizeAndTime(text, file).name(file.path());
    if (file.target() != null) {
      text.print(" -> ").name(file.target());
    }
    if (file.absence() != null) {
      text.print(" (" + file.absence().label() + ")");
    }
    text.line();
  }

  /** Starts a line with the size (or device numbers) and the modification time. */
  static TextOutput sizeAndTime(TextOutput text, ListedFile file) throws IOException {
    String size =
        isDevice(file) ? file.deviceMajor() + ", " + file.deviceMinor() : Sizes.text(file.size());
    return text.print(padded(size, SIZE_WIDTH)).print("  ").print(FileTime.text(file)).print("  ");
  }

  private static boolean isDevice(ListedFile file) {
    return file.type() == FileType.BLOCK_DEVICE || file.type() == FileType.CHARACTER_DEVICE;
  }

  /** {@code 0755}: four octal digits. */
  public static String octal(int mode) {
    return ""
        + (char) ('0' + (mode >> 9 & 7))
        + (char) ('0' + (mode >> 6 & 7))
        + (char) ('0' + (mode >> 3 & 7))
        + (char) ('0' + (mode & 7));
  }

  /** Type and permissions as {@code ls} prints them, such as {@code drwxr-xr-x}. */
  public static String modeLetters(FileType type, int mode) {
    char letter =
        switch (type) {
          case FILE -> '-';
          case DIRECTORY -> 'd';
          case SYMLINK -> 'l';
          case CHARACTER_DEVICE -> 'c';
          case BLOCK_DEVICE -> 'b';
          case FIFO -> 'p';
          case SOCKET -> 's';
        };
    return letter
        + triplet(mode >> 6, (mode & SET_UID) != 0, 's')
        + triplet(mode >> 3, (mode & SET_GID) != 0, 's')
        + triplet(mode, (mode & STICKY) != 0, 't');
  }

  private static String triplet(int bits, boolean special, char letter) {
    boolean execute = (bits & 1) != 0;
    char last = special ? (execute ? letter : Character.toUpperCase(letter)) : execute ? 'x' : '-';
    return "" + ((bits & 4) != 0 ? 'r' : '-') + ((bits & 2) != 0 ? 'w' : '-') + last;
  }

  private static String padded(String text, int width) {
    return " ".repeat(Math.max(0, width - text.length())) + text;
  }

  /// @param path relative to the root of its file system; for `ls` without a partition, to the
  ///   guest's root
  /// @param type `file`, `dir`, `symlink`, `char`, `block`, `fifo` or `socket`
  /// @param mode octal: `0755`
  /// @param mtime clamped to the years 0 to 9999
  /// @param sha256 of a regular file, [if known](../guides/search.md#large-files)
  /// @param target target of a symbolic link; empty if encrypted
  /// @param mtimeSeconds seconds since 1970, if `mtime` was clamped
  /// @param unreadable why the contents are unavailable: `encrypted`, `deduplicated`, `cloud`,
  ///   `archived` or `elsewhere`
  /// @param mountProblem why the file system that `/etc/fstab` mounts here is not shown
  /// @param deviceMajor for a device file
  /// @param deviceMinor for a device file
  public record FileJson(
      byte[] path,
      String type,
      String mode,
      long uid,
      long gid,
      long size,
      String mtime,
      @Nullable String sha256,
      byte @Nullable [] target,
      Optional<Long> mtimeSeconds,
      Optional<String> unreadable,
      Optional<String> mountProblem,
      Optional<Integer> deviceMajor,
      Optional<Integer> deviceMinor,
      NotExaminedKeys notExaminedKeys) {
    public static FileJson of(ListedFile file, NotExaminedKeys notExamined) {
      Optional<ListedFile> device = Optional.of(file).filter(FileReport::isDevice);
      return new FileJson(
          file.path(),
          file.type().label(),
          octal(file.mode()),
          file.uid(),
          file.gid(),
          file.size(),
          FileTime.rfc3339(file),
          file.sha256(),
          file.target(),
          FileTime.isInRange(file) ? Optional.empty() : Optional.of(file.mtimeSeconds()),
          Optional.ofNullable(file.absence()).map(absence -> absence.label()),
          Optional.ofNullable(file.mountProblem()),
          device.map(ListedFile::deviceMajor),
          device.map(ListedFile::deviceMinor),
          notExamined);
    }

    /** An element that names no file. */
    static FileJson none(NotExaminedKeys notExamined) {
      return new FileJson(
          new byte[0],
          "",
          "0000",
          0,
          0,
          0,
          Instant.EPOCH.toString(),
          null,
          null,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          notExamined);
    }
  }
}
