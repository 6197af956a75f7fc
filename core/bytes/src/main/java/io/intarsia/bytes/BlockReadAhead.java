package io.intarsia.bytes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A block cache for slow sources, whose read-ahead grows on sequential reads. Thread-safe. */
public final class BlockReadAhead {
  /** Bytes that one request asks for at most, except {@link #inBatches} and {@link #forGuest}. */
  public static final int MAX_REQUEST = 1 << 20;

  static final int BLOCK = 64 << 10;

  // in blocks
  private static final int REQUEST = MAX_REQUEST / BLOCK;
  private static final int MIN_SEQUENTIAL_BLOCKS = 4;
  private static final int AHEAD = 8 * REQUEST;
  private static final int CACHED_BLOCKS = 3 * AHEAD;

  private final long size;
  private final Requests requests;
  private final int requestBlocks;
  private final RecentlyUsed<Long, Future<byte[]>> blocks;

  /** Null unless the reader is a guest. */
  private final @Nullable GuestReads guest;

  @FunctionalInterface
  public interface Requests {
    /** Starts a request for exactly these bytes, at a multiple of 64 KiB. */
    CompletableFuture<byte[]> ask(long offset, int length);
  }

  public BlockReadAhead(long size, Requests requests) {
    this(size, requests, REQUEST, CACHED_BLOCKS, null);
  }

  private BlockReadAhead(
      long size,
      Requests requests,
      int requestBlocks,
      int cachedBlocks,
      @Nullable GuestReads guest) {
    this.size = size;
    this.requests = requests;
    this.requestBlocks = requestBlocks;
    this.blocks = new RecentlyUsed<>(cachedBlocks);
    this.guest = guest;
  }

  /** For a guest, which waits for each of its scattered reads; see {@link GuestReads}. */
  public static BlockReadAhead forGuest(long size, long cacheBytes, Requests requests) {
    int cachedBlocks = Math.clamp(cacheBytes / BLOCK, CACHED_BLOCKS, Integer.MAX_VALUE);
    return new BlockReadAhead(
        size, requests, GuestReads.MAX_AREA_BYTES / BLOCK, cachedBlocks, new GuestReads());
  }

  /** For a source that answers one request at a time. Sequential reads ask for 8 MiB at once. */
  public static BlockReadAhead inBatches(long size, Requests requests) {
    return new BlockReadAhead(size, requests, AHEAD, CACHED_BLOCKS + AHEAD, null);
  }

  /** Reads a range, which must not extend past the size. */
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    long end = offset + length;
    for (long pos = offset; pos < end; ) {
      long to = Math.min(end, pos + (long) AHEAD * BLOCK);
      for (Future<byte[]> response : ask(pos, to)) {
        int count = (int) Math.min(to - pos, BLOCK - pos % BLOCK);
        int at = targetOffset + (int) (pos - offset);
        System.arraycopy(await(response), (int) (pos % BLOCK), target, at, count);
        pos += count;
      }
    }
  }

  /** The answer for each block of this range. */
  private synchronized List<Future<byte[]>> ask(long from, long to) {
    long first = from / BLOCK;
    long end = Math.ceilDiv(to, BLOCK);
    if (guest != null) {
      guest.read(from, to);
      if (LongStream.range(first, end).anyMatch(block -> blocks.known(block) == null)) {
        long area = guest.areaBytes();
        if (guest.isShortJob()) {
          loadAligned(from, to, GuestReads.MIN_AREA_BYTES); // a short request is answered sooner
        }
        loadAligned(from, to, area);
      }
    }
    return load(first, endAhead(first, end)).subList(0, (int) (end - first));
  }

  private void loadAligned(long from, long to, long unitBytes) {
    load((from - from % unitBytes) / BLOCK, Math.ceilDiv(to, unitBytes) * unitBytes / BLOCK);
  }

  private List<Future<byte[]>> load(long first, long limit) {
    long end = Math.min(limit, Math.ceilDiv(size, BLOCK));
    List<Future<byte[]>> responses = new ArrayList<>();
    for (long block = first; block < end; block++) {
      Future<byte[]> response = blocks.known(block);
      if (response == null || response.state() == Future.State.FAILED) {
        response = request(block, Math.min(end, block - block % requestBlocks + requestBlocks));
      }
      responses.add(response);
    }
    return responses;
  }

  /** Reads ahead by as much as the preceding run of cached blocks, or of a guest's reads. */
  private long endAhead(long first, long end) {
    LongPredicate isInRun = guest == null ? block -> blocks.known(block) != null : guest::hasRead;
    int run = 0;
    while (run < AHEAD && isInRun.test(first - 1 - run)) {
      run++;
    }
    return run < (guest == null ? MIN_SEQUENTIAL_BLOCKS : REQUEST)
        ? end
        : Math.ceilDiv(end + run, requestBlocks) * requestBlocks;
  }

  /** Asks for a block and the missing ones after it; in a long job, even across cached ones. */
  private Future<byte[]> request(long first, long limit) {
    boolean joinsGaps = guest != null && !guest.isShortJob();
    long end = first + 1;
    for (long block = end; block < limit && (joinsGaps || block == end); block++) {
      if (blocks.known(block) == null) {
        end = block + 1;
      }
    }
    int length = (int) (Math.min(size, end * BLOCK) - first * BLOCK);
    if (guest != null) {
      guest.fetched(length);
    }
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
