package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.MessageDigests;
import io.intarsia.library.checkin.plan.Contents;
import java.io.IOException;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Computes the SHA-256 of new contents only. Hashing is deferred until the first chunk that is not
 * already stored, and then catches up by rereading the source. Holes count against a budget, so
 * that huge sparse files cannot take hours.
 */
final class ContentDigest {
  private static final long HOLE_BUDGET_PER_CONTENT = 1L << 30;
  private static final long HOLE_BUDGET = 8L << 30;

  private static final int STEP_BYTES = 1 << 18;

  private final Contents contents;
  private final boolean rereads;
  private MessageDigest digest;
  private byte[] buffer = new byte[0];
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
  ContentDigest(Contents contents, boolean rereads) {
    this.rereads = rereads;
    this.contents = contents;
    this.digest = MessageDigests.sha256();
  }

  void begin(int newContent) {
    content = newContent;
    digest.reset();
    digested = 0;
    caughtUp = rereads;
    abandoned = false;
    holes = 0;
  }

  /** Adopts the digest state that was computed for the first chunk. */
  void first(MessageDigest partial, int length, boolean isNew) {
    digest = partial;
    digested = length;
    caughtUp = isNew || rereads;
  }

  /** Adds the next chunk. */
  void chunk(long offset, byte[] bytes, int at, int length, boolean isNew) throws IOException {
    if (isNew && !caughtUp && !abandoned) {
      catchUp(offset);
      caughtUp = true;
    }
    if (caughtUp) {
      digest.update(bytes, at, length);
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
      zeros(length);
      digested = offset + length;
    }
  }

  /**
   * The digest of the complete content; null if a chunk was skipped or its holes exceed their
   * budget.
   */
  byte @Nullable [] finish(long size) throws IOException {
    if (abandoned) {
      return null;
    }
    budget -= holes;
    catchUp(size);
    return digest.digest();
  }

  private void catchUp(long to) throws IOException {
    if (buffer.length == 0 && digested < to) {
      buffer = new byte[STEP_BYTES];
    }
    while (digested < to) {
      int length = (int) Math.min(buffer.length, to - digested);
      contents.read(content, digested, buffer, 0, length);
      digest.update(buffer, 0, length);
      digested += length;
    }
  }

  private void zeros(long length) {
    byte[] zeros = new byte[(int) Math.min(STEP_BYTES, length)];
    for (long left = length; left > 0; left -= zeros.length) {
      digest.update(zeros, 0, (int) Math.min(zeros.length, left));
    }
  }
}
