package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.MessageDigests;
import io.intarsia.bytes.ThreadBuffer;
import io.intarsia.library.checkin.plan.Contents;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Computes the SHA-256 of new contents only. Hashing is deferred until the first chunk that is not
 * already stored, and then catches up by rereading the source. Holes count against a budget, so
 * that huge sparse files cannot take hours.
 *
 * <p>One thread decides what to hash. Workers do the hashing, of several contents at once.
 */
final class ContentDigest {
  private static final long HOLE_BUDGET_PER_CONTENT = 1L << 30;
  private static final long HOLE_BUDGET = 8L << 30;

  private static final int STEP_BYTES = 1 << 18;
  private static final byte[] ZEROS = new byte[1 << 14];

  private final Contents contents;
  private final boolean rereads;
  private final Executor threads;
  private final ThreadBuffer buffers = new ThreadBuffer();
  private List<Future<?>> started = new ArrayList<>();
  private BackgroundDigest digest;
  private long budget = HOLE_BUDGET;
  private int content;
  private long digested;
  private boolean caughtUp;
  private boolean abandoned;
  private long holes;

  /**
   * @param rereads see {@link io.intarsia.library.checkin.base.BaseDisk#rereads}. Only changed
   *     files are read then, so hashing is not deferred
   */
  ContentDigest(Contents contents, boolean rereads, Executor threads) {
    this.rereads = rereads;
    this.contents = contents;
    this.threads = threads;
    this.digest = new BackgroundDigest(MessageDigests.sha256(), threads);
  }

  void begin(int newContent) {
    content = newContent;
    digest = new BackgroundDigest(MessageDigests.sha256(), threads);
    digested = 0;
    caughtUp = rereads;
    abandoned = false;
    holes = 0;
  }

  /** Adopts the digest state that was computed for the first chunk. */
  void first(MessageDigest partial, int length, boolean isNew) {
    digest = new BackgroundDigest(partial, threads);
    digested = length;
    caughtUp = isNew || rereads;
  }

  /** Adds the next chunk. Its bytes stay in use; see {@link #takeStarted}. */
  void chunk(long offset, byte[] bytes, int at, int length, boolean isNew) throws IOException {
    if (isNew && !caughtUp && !abandoned) {
      catchUp(offset);
      caughtUp = true;
    }
    if (caughtUp) {
      update(sha256 -> sha256.update(bytes, at, length));
      digested = offset + length;
    }
  }

  /** Gives up on the content, because one of its chunks was reused without being read. */
  void skipped() {
    caughtUp = false;
    abandoned = true;
  }

  /** Adds the next hole. */
  void hole(long offset, long length) {
    holes += length;
    if (holes > HOLE_BUDGET_PER_CONTENT || holes > budget) {
      caughtUp = false;
      abandoned = true;
    } else if (caughtUp) {
      update(sha256 -> hashZeros(sha256, length));
      digested = offset + length;
    }
  }

  /** The complete content's digest; null if a chunk was skipped or holes exceed their budget. */
  @Nullable Future<MessageDigest> finish(long size) throws IOException {
    if (abandoned) {
      return null;
    }
    budget -= holes;
    catchUp(size);
    return digest.state();
  }

  /** The work that was started since the last call. It reads the arrays that were passed in. */
  List<Future<?>> takeStarted() {
    List<Future<?>> taken = started;
    started = new ArrayList<>();
    return taken;
  }

  private void update(BackgroundDigest.Update update) {
    digest.add(update);
    started.add(digest.state());
  }

  private void catchUp(long to) throws IOException {
    int number = content;
    long from = digested;
    if (from >= to) {
      return;
    }
    if (contents.isIndirect(number)) {
      // A read error changes the content's ID, so the caller must get it now.
      hashSource(Threads.await(digest.state()), number, from, to);
    } else {
      update(sha256 -> hashSource(sha256, number, from, to));
    }
    digested = to;
  }

  private void hashSource(MessageDigest sha256, int number, long from, long to) throws IOException {
    byte[] buffer = buffers.atLeast(STEP_BYTES);
    for (long at = from; at < to; at += STEP_BYTES) {
      int length = (int) Math.min(STEP_BYTES, to - at);
      contents.read(number, at, buffer, 0, length);
      sha256.update(buffer, 0, length);
    }
  }

  private static void hashZeros(MessageDigest sha256, long length) {
    for (long left = length; left > 0; left -= ZEROS.length) {
      sha256.update(ZEROS, 0, (int) Math.min(ZEROS.length, left));
    }
  }
}
