package io.intarsia.mirror.read;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.RetryPolicy.Attempt;
import io.intarsia.bytes.work.Retrying;
import io.intarsia.bytes.work.Retrying.Reaction;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.error.UnreadableException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Decides which requests to a mirror are repeated, and for how long. Thread-safe. */
final class MirrorRetries {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

  private final Patience patience;
  private final Retrying retrying;

  MirrorRetries(Patience patience, DiskServers servers, Consumer<String> warnings) {
    this.patience = patience;
    this.retrying = new Retrying("the mirror can be read again", MAX_PAUSE, servers, warnings);
  }

  /** Retries the first request, unless its failure shows that the address is wrong. */
  <T> T open(Attempt<T> attempt) throws IOException {
    return run(
        attempt,
        patience.openingTimeout(),
        e ->
            e instanceof UnknownRemoteException
                || (e instanceof NoMirrorException && !patience.trustsAddress()));
  }

  /** Retries a request, unless its failure shows what is wrong with the file itself. */
  <T> T run(Attempt<T> attempt) throws IOException {
    return run(
        attempt,
        patience.timeout(),
        e ->
            e instanceof NoSuchFileException
                || e instanceof EOFException
                || e instanceof UnreadableException
                || e instanceof ArchivedException);
  }

  /**
   * Makes at least three attempts; a stalled request has already had them. A timeout is never a
   * {@code StoreException}, which callers would take for damage.
   */
  private <T> T run(Attempt<T> attempt, Duration timeout, Predicate<IOException> isFinal)
      throws IOException {
    return retrying
        .begin(() -> timeout)
        .run(
            attempt,
            e -> isFinal.test(e) ? Reaction.FAIL : reaction(e),
            e -> new LibraryException(String.valueOf(e.getMessage()), e));
  }

  private static Reaction reaction(IOException failure) {
    return failure instanceof StalledException ? Reaction.WARN_AND_WAIT : Reaction.REPEAT;
  }

  /** Ends all waits. */
  void close() {
    retrying.close();
  }
}
