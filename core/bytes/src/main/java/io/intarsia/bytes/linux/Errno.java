package io.intarsia.bytes.linux;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes operating system errors in any language. The JDK discards the error number and keeps
 * only the text of {@code strerror}, so this asks the same C library for the same text.
 */
public enum Errno {
  EACCES(Linux.EACCES, "Permission denied"),
  EFBIG(Linux.EFBIG, "File too large"),
  ENOSPC(Linux.ENOSPC, "No space left on device"),
  EROFS(Linux.EROFS, "Read-only file system"),
  EPIPE(Linux.EPIPE, "Broken pipe"),
  EDQUOT(Linux.EDQUOT, "Disk quota exceeded");

  private final int number;

  /** What Intarsia's own exceptions say. */
  private final String english;

  Errno(int number, String english) {
    this.number = number;
    this.english = english;
  }

  /** Whether the failure is due to a full file system or an exhausted quota. */
  public static boolean isFull(Throwable failure) {
    return ENOSPC.caused(failure) || EDQUOT.caused(failure);
  }

  /** Whether the failure or one of its causes is this error. */
  public boolean caused(Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      String reason = each instanceof FileSystemException e ? e.getReason() : each.getMessage();
      if (isDescribedBy(reason) || (this == EACCES && each instanceof AccessDeniedException)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a text describes this error, alone or with the context that the JDK adds. */
  public boolean isDescribedBy(@Nullable String reason) {
    return reason != null && (states(reason, english) || states(reason, Linux.strerror(number)));
  }

  /** A file name that happens to contain the text does not count. */
  public static boolean states(String reason, String text) {
    return reason.equals(text)
        || reason.startsWith(text + " (")
        || reason.endsWith(" (" + text + ")")
        || reason.endsWith(": " + text);
  }
}
