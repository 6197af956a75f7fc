package io.intarsia.sqlite;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;

/** Recognizes errors caused by a full disk or a file size limit. */
public final class FullDisk {
  /** The process's resource limits: name, soft limit and hard limit. */
  private static final Path LIMITS = Path.of("/proc/self/limits");

  private static final Pattern FILE_LIMIT = Pattern.compile("Max file size +(\\d+) .*");

  /** More than SQLite wants at a time. */
  private static final long MIN_FREE_BYTES = 64 << 10;

  private FullDisk() {}

  /** Whether a primary error code means no space, which SQLite misreports for the WAL index. */
  public static boolean isReason(String file, int code) {
    return code == SQLiteErrorCode.SQLITE_FULL.code
        || ((code == SQLiteErrorCode.SQLITE_IOERR.code
                || code == SQLiteErrorCode.SQLITE_CANTOPEN.code)
            && (isFull(Path.of(file).getParent()) || isLimited(file)));
  }

  /** Whether the file or its log is as large as this process may make one. */
  private static boolean isLimited(String file) {
    long length = Math.max(new File(file).length(), new File(file + "-wal").length());
    try (Stream<String> limits = Files.lines(LIMITS)) {
      return limits
          .map(FILE_LIMIT::matcher)
          .anyMatch(
              limit -> limit.matches() && Long.parseLong(limit.group(1)) < length + MIN_FREE_BYTES);
    } catch (IOException | UncheckedIOException e) {
      return false; // another system than Linux
    }
  }

  private static boolean isFull(@Nullable Path folder) {
    // by the file, since in a chroot the JDK finds no mount point for it
    return folder != null
        && folder.toFile().getTotalSpace() > 0
        && folder.toFile().getUsableSpace() < MIN_FREE_BYTES;
  }
}
