package io.intarsia.library.error;

import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A file of this machine, not of the store, cannot be written. */
public final class UnwritableException extends LibraryException {
  private static final long serialVersionUID = 1L;

  private UnwritableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /**
   * Says why a file could not be made, and what to do.
   *
   * @param file as the user knows it
   * @param reason the system's words, in English
   */
  public static UnwritableException of(String file, String reason) {
    return of(file, reason, null);
  }

  /** The same, of what went wrong when the file was created. */
  public static UnwritableException ofCreation(String file, FileSystemException e) {
    String reason = e instanceof AccessDeniedException ? "permission denied" : e.getReason();
    return of(file, reason == null ? "it cannot be created" : reason, e);
  }

  /**
   * The same, of what went wrong while a file was written from the store: what is only about
   * writing, and does not name the file, becomes one of these; all else stays what it is.
   */
  public static IOException ofWriting(String file, IOException e) {
    String message = e.getMessage();
    boolean isNamed =
        e instanceof LibraryException
            || e instanceof StoreException
            || e instanceof FileSystemException;
    return isNamed || message == null || advice(message) == null ? e : of(file, message, e);
  }

  private static UnwritableException of(String file, String reason, @Nullable Throwable cause) {
    String advice = advice(reason);
    String why = reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1);
    return new UnwritableException(
        "'" + file + "' cannot be written: " + why + (advice == null ? "" : "; " + advice), cause);
  }

  /** What helps; null where the reason is not one of writing, or says it all. */
  private static @Nullable String advice(String reason) {
    String lower = reason.toLowerCase(Locale.ROOT);
    if (lower.contains("no space left") || lower.contains("quota exceeded")) {
      return "free some space, or write to another disk";
    }
    if (lower.contains("file too large")) {
      return "raise the file size limit ('ulimit -f'), or write to a file system that supports"
          + " larger files";
    }
    if (lower.contains("permission denied") || lower.contains("read-only file system")) {
      return "choose a writable directory";
    }
    return null;
  }
}
