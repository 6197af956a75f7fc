package io.intarsia.store.cache;

import io.intarsia.bytes.linux.Errno;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/**
 * A reason why a cache does not work as intended.
 *
 * @param advice the next step
 */
public record CacheProblem(Kind kind, String cause, String advice) {
  /** Each kind is reported once, so that a full disk cannot hide a failing one. */
  public enum Kind {
    DAMAGED,
    INACCESSIBLE,
    NO_SPACE,
    LOCKED,
    MISCONFIGURED
  }

  public static CacheProblem damaged(Path file) {
    return new CacheProblem(
        Kind.DAMAGED,
        "the cache file " + file + " is damaged, so its data is read from the store",
        "unless the host has crashed, check its disk");
  }

  static CacheProblem locked(Path lock) {
    return new CacheProblem(
        Kind.LOCKED,
        "the read cache cannot be written, because another process keeps " + lock + " locked",
        "find that process with 'lslocks', and resume or end it");
  }

  static CacheProblem of(Path directory, IOException error) {
    String cause = "cannot use the read cache in " + directory + ": ";
    if (error instanceof AccessDeniedException denied) {
      return new CacheProblem(
          Kind.INACCESSIBLE,
          cause + "permission denied for " + denied.getFile(),
          "run as the store's owner, or correct the permissions");
    }
    cause += error.getMessage();
    return Errno.isFull(error)
        ? new CacheProblem(Kind.NO_SPACE, cause, "free up space, or lower read-cache.size")
        : new CacheProblem(Kind.INACCESSIBLE, cause, "check the directory and its file system");
  }
}
