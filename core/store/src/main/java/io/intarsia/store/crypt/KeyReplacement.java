package io.intarsia.store.crypt;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.KeyException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Obtains another key for a process whose key was removed. Not thread-safe. */
final class KeyReplacement {
  private static final String REMOVED =
      "your key is no longer valid: it was removed with 'intarsia key remove'";

  /** Otherwise, every failing request would run the key command and Argon2id. */
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final KeySource source;
  private @Nullable IOException failure;
  private long failedNanos;

  KeyReplacement(KeySource source) {
    this.source = source;
  }

  /** Unlocks the store with the key that the source has now. */
  KeyRing unlock(BlobStore raw) throws KeyException {
    if (failure == null || System.nanoTime() - failedNanos >= PAUSE_NANOS) {
      try {
        Secret secret = source.reread();
        if (secret == null) {
          failure = null;
        } else {
          return KeyRing.open(raw, () -> secret);
        }
      } catch (IOException e) {
        failure = e;
        failedNanos = System.nanoTime();
      }
    }
    throw new KeyException(
        failure == null
            ? REMOVED
            : REMOVED + ", and reading it again gave no valid key (" + failure.getMessage() + ")",
        failure);
  }
}
