package io.intarsia.remote.protocol;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.remote.account.TryLaterException;
import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Why a call failed.
///
/// @param kind machine-readable: `REFUSED`, `MISSING`, `UNKNOWN_USER`, `FORBIDDEN`, `DAMAGED`,
///   `MALFORMED`, `TOO_MANY`, `BUSY` or `INTERNAL`
/// @param message human-readable
public record Failure(Kind kind, String message) {
  /** The kind of the message that carries a failure. */
  public static final String MESSAGE = "error";

  private static final String HOW_TO_REPORT =
      "; please report this bug to the project or your package's vendor, with the output of"
          + " 'intarsia --version' and a debug log (set "
          + DebugLog.VARIABLE
          + "=FILE)";

  public enum Kind {
    /** The request cannot be fulfilled; the message says why. */
    REFUSED(409),
    /** The image, version, file or other object does not exist. */
    MISSING(404),
    /** Credentials are missing or invalid. */
    UNKNOWN_USER(401),
    /** The user lacks permission. */
    FORBIDDEN(403),
    DAMAGED(500),
    MALFORMED(400),
    /** The user exceeded a rate limit and can retry later. */
    TOO_MANY(429),
    /** The server is overloaded; the request can be retried later. */
    BUSY(503),
    INTERNAL(500);

    private final int status;

    Kind(int status) {
      this.status = status;
    }

    public int status() {
      return status;
    }
  }

  public Failure {
    message = Passwords.hidden(message);
  }

  public static Failure of(Throwable e) {
    return switch (e) {
      case UncheckedIOException unchecked -> of(Objects.requireNonNull(unchecked.getCause()));
      case NotAllowedException _ -> new Failure(Kind.FORBIDDEN, text(e));
      case NotFoundException _ -> new Failure(Kind.MISSING, text(e));
      case DamagedVersionException _,
          DamagedException _,
          MissingChunkException _,
          InvalidObjectException _,
          CatalogDamagedException _,
          RemoteDamageException _ ->
          new Failure(Kind.DAMAGED, text(e));
      case UnknownUserException _ -> new Failure(Kind.UNKNOWN_USER, text(e));
      case TryLaterException _ -> new Failure(Kind.TOO_MANY, text(e));
      case MalformedMessageException _ -> new Failure(Kind.MALFORMED, text(e));
      case FileSystemException file ->
          new Failure(Kind.REFUSED, file.getFile() + ": " + reason(file));
      case IOException _ -> new Failure(Kind.REFUSED, text(e));
      case OutOfMemoryError _ -> new Failure(Kind.BUSY, "the server is out of memory: try again");
      default -> new Failure(Kind.INTERNAL, "internal server error: " + e + HOW_TO_REPORT);
    };
  }

  /** The message for an exception that reveals a bug. */
  public static String internalError(@Nullable Throwable e) {
    return "internal error: " + e + HOW_TO_REPORT;
  }

  private static String reason(FileSystemException e) {
    return switch (e) {
      case NoSuchFileException _ when e.getReason() == null -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "already exists";
      case NotDirectoryException _ -> "not a directory";
      default -> e.getReason() == null ? e.getClass().getSimpleName() : e.getReason();
    };
  }

  private static String text(Throwable e) {
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }

  public IOException toException() {
    return switch (kind) {
      case FORBIDDEN -> new NotAllowedException(message);
      case MISSING -> new NoSuchVersionException(message);
      case DAMAGED -> new RemoteDamageException(message);
      case REFUSED, UNKNOWN_USER, MALFORMED, TOO_MANY, BUSY, INTERNAL ->
          new LibraryException(message);
    };
  }
}
