package io.intarsia.bytes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** A block cache for slow sources, whose read-ahead grows on sequential reads. Thread-safe. */
public final class BlockReadAhead {
  /** Bytes that one request asks for at most. */
  public static final int MAX_REQUEST = 1 << 20;

  private static final int BLOCK = 64 << 10;

  // in blocks
  private static final int REQUEST = MAX_REQUEST / BLOCK;
  private static final int MIN_SEQUENTIAL_BLOCKS = 4;
  private static final int AHEAD = 8 * REQUEST;
  private static final int CACHED_BLOCKS = 3 * AHEAD;

  private final long size;
  private final Requests requests;
  private final RecentlyUsed<Long, Future<byte[]>> blocks = new RecentlyUsed<>(CACHED_BLOCKS);

  @FunctionalInterface
  public interface Requests {
    /** Starts a request for exactly these bytes, at a multiple of 64 KiB. */
    CompletableFuture<byte[]> ask(long offset, int length);
  }

  public BlockReadAhead(long size, Requests requests) {
    this.size = size;
    this.requests = requests;
  }

  /** Reads a range, which must not extend past the size. */
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    long end = offset + length;
    for (long pos = offset; pos < end; ) {
      long to = Math.min(end, pos + (long) AHEAD * BLOCK);
      for (Future<byte[]> response : ask(pos / BLOCK, Math.ceilDiv(to, BLOCK))) {
        int count = (int) Math.min(to - pos, BLOCK - pos % BLOCK);
        int at = targetOffset + (int) (pos - offset);
        System.arraycopy(await(response), (int) (pos % BLOCK), target, at, count);
        pos += count;
      }
    }
  }

  /** The answer for each of these blocks. */
  private synchronized List<Future<byte[]>> ask(long first, long end) {
    List<Future<byte[]>> responses = new ArrayList<>();
    long last = Math.min(Math.ceilDiv(size, BLOCK), endAhead(first, end));
    for (long block = first; block < last; block++) {
      Future<byte[]> response = blocks.known(block);
      if (response == null || response.state() == Future.State.FAILED) {
        response = request(block, Math.min(last, block - block % REQUEST + REQUEST));
      }
      if (block < end) {
        responses.add(response);
      }
    }
    return responses;
  }

  /** Reads ahead by as much as the preceding run of cached blocks. */
  private long endAhead(long first, long end) {
    int cachedBefore = 0;
    while (cachedBefore < AHEAD && blocks.known(first - 1 - cachedBefore) != null) {
      cachedBefore++;
    }
    return cachedBefore < MIN_SEQUENTIAL_BLOCKS
        ? end
        : Math.ceilDiv(end + cachedBefore, REQUEST) * REQUEST;
  }

  /** Asks for a block, and for the missing ones that follow it. */
  private Future<byte[]> request(long first, long limit) {
    long end = first + 1;
    while (end < limit && blocks.known(end) == null) {
      end++;
    }
    int length = (int) (Math.min(size, end * BLOCK) - first * BLOCK);
    CompletableFuture<byte[]> all = requests.ask(first * BLOCK, length);
    for (int at = BLOCK; at < length; at += BLOCK) {
      blocks.put(first + at / BLOCK, block(all, at));
    }
    Future<byte[]> response = block(all, 0);
    blocks.put(first, response);
    return response;
  }

  /** Copies, so that one cached block does not retain the others. */
  private static Future<byte[]> block(CompletableFuture<byte[]> all, int at) {
    return all.thenApply(
        bytes -> Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + BLOCK)));
  }

  private static byte[] await(Future<byte[]> response) throws IOException {
    try {
      return response.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
