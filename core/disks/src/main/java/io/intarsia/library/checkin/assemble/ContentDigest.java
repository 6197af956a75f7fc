package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.bytes.work.ThreadBuffer;
import io.intarsia.library.checkin.chunk.FileHashing;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Computes the SHA-256 of new contents only. Small ones go to {@link DigestBatches}. For the
 * others, hashing is deferred until the first chunk that is not already stored, and then catches up
 * by rereading the source. Holes count against a budget, so that huge sparse files cannot take
 * hours.
 *
 * <p>One thread decides what to hash. Workers do the hashing, of several contents at once. If a
 * large file arrives faster than one worker can hash it, that worker reads it again at its own
 * pace, instead of holding on to the buffers that the others need.
 */
final class ContentDigest {
  private static final long HOLE_BUDGET_PER_CONTENT = 1L << 30;
  private static final long HOLE_BUDGET = 8L << 30;

  /** Less than the buffers that may wait for hashing, even with a single worker. */
  private static final long MAX_BACKLOG_BYTES = 3 << 20;

  private static final int STEP_BYTES = 1 << 18;
  private static final byte[] ZEROS = new byte[1 << 14];

  private final DiskContents contents;
  private final FileHashing hashing;
  private final boolean rereads;
  private final Executor threads;
  private final DigestBatches batches;
  private final ThreadBuffer buffers = new ThreadBuffer();
  private final Map<ContentId, PendingDigest> toCache = new LinkedHashMap<>();
  private volatile boolean isCancelled;
  private List<Future<?>> started = new ArrayList<>();
  private BackgroundDigest digest;
  private long budget = HOLE_BUDGET;
  private int content;
  private long digested;
  private boolean isBatched;
  private boolean isNeeded;
  private boolean mayLag;
  private boolean abandoned;
  private long holes;

  /**
   * @param rereads see {@link io.intarsia.library.checkin.base.BaseDisk#rereads}. Only changed
   *     files are read then, so hashing is not deferred
   */
  ContentDigest(DiskContents contents, FileHashing hashing, boolean rereads, Executor threads) {
    this.hashing = hashing;
    this.rereads = rereads;
    this.contents = contents;
    this.threads = threads;
    this.batches = new DigestBatches(threads);
    this.digest = new BackgroundDigest(MessageDigests.sha256(), threads);
  }

  void begin(int newContent) throws IOException {
    content = newContent;
    digest = new BackgroundDigest(MessageDigests.sha256(), threads);
    digested = 0;
    isNeeded = rereads;
    mayLag = hashing.mayLag() && isLarge() && !contents.isIndirect(content);
    abandoned = !hashing.covers(contents.size(content));
    holes = 0;
    isBatched = !abandoned && contents.size(content) <= DigestBatches.MAX_FILE_BYTES;
    if (isBatched) {
      batches.begin((int) contents.size(content));
    }
  }

  /** Adds the next chunk. Its bytes stay in use; see {@link #takeStarted}. */
  void chunk(long offset, byte[] bytes, int at, int length, boolean isNew) throws IOException {
    isNeeded |= isNew;
    if (isBatched) {
      batches.data(offset, bytes, at, length);
    } else if (reaches(offset)) {
      update(length, sha256 -> sha256.update(bytes, at, length));
    }
  }

  /** Hashes no more of the content, for example because a chunk was reused without being read. */
  void abandon() {
    abandoned = true;
  }

  /** Adds the next hole. */
  void hole(long offset, long length) {
    holes += length;
    if (holes > HOLE_BUDGET_PER_CONTENT || holes > budget) {
      abandon();
    } else if (isBatched) {
      batches.hole(offset, length);
    } else if (isActive() && digested == offset) {
      updateWithoutBuffer(length, sha256 -> hashZeros(sha256, length));
    }
  }

  /** The complete content's digest; null if it was abandoned. */
  @Nullable PendingDigest finish() throws IOException {
    if (abandoned) {
      return null;
    }
    budget -= holes;
    if (isBatched) {
      return batches.finish();
    }
    catchUp(contents.size(content));
    return new PendingDigest.Streamed(digest.state());
  }

  /** Ends a content that is already stored. If a backup stored it, it may still need a digest. */
  void finishStored(ContentId id) throws IOException {
    ContentDigests cache = hashing.cache();
    if (cache != null
        && isLarge()
        && !abandoned
        && !toCache.containsKey(id)
        && cache.isMissing(id)) {
      toCache.put(id, Objects.requireNonNull(finish()));
    }
  }

  /** Waits for the digests of contents that were already stored, and caches them. */
  void flush() throws IOException {
    for (Map.Entry<ContentId, PendingDigest> each : toCache.entrySet()) {
      Objects.requireNonNull(hashing.cache()).put(each.getKey(), each.getValue().await());
    }
  }

  /** Fails the digests that still read the source. */
  void cancel() {
    isCancelled = true;
  }

  /** The work that was started since the last call. It reads the arrays that were passed in. */
  List<Future<?>> takeStarted() {
    List<Future<?>> taken = started;
    started = new ArrayList<>();
    return taken;
  }

  private boolean isLarge() {
    return contents.size(content) >= ContentList.LARGE_BYTES;
  }

  private boolean isActive() {
    return isNeeded && !abandoned && !(mayLag && digest.backlogBytes() > MAX_BACKLOG_BYTES);
  }

  /** Catches up to an offset if hashing is due, and returns whether to go on from there now. */
  private boolean reaches(long offset) throws IOException {
    if (!isActive()) {
      return false;
    }
    catchUp(offset);
    return isActive();
  }

  private void update(long length, BackgroundDigest.Update update) {
    digest.add(length, update);
    digested += length;
    started.add(digest.state());
  }

  /** Nothing waits for such an update of a content that may lag. */
  private void updateWithoutBuffer(long length, BackgroundDigest.Update update) {
    update(length, update);
    if (mayLag) {
      started.removeLast();
    }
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
      digested = to;
    } else {
      updateWithoutBuffer(to - from, sha256 -> hashSource(sha256, number, from, to));
    }
  }

  private void hashSource(MessageDigest sha256, int number, long from, long to) throws IOException {
    byte[] buffer = buffers.atLeast(STEP_BYTES);
    for (long at = from; at < to; at += STEP_BYTES) {
      if (isCancelled) {
        throw new InterruptedIOException("hashing was canceled");
      }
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
