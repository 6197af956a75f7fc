package io.intarsia.formats.deflate;

import java.util.Arrays;

/** Compresses a buffer exactly like one zlib deflate call at the default level. Not thread-safe. */
public final class ZlibDeflater {
  private static final int MIN_MATCH = 3;
  private static final int MAX_MATCH = 258;
  private static final int MIN_LOOKAHEAD = MAX_MATCH + MIN_MATCH + 1;

  /** A match of the shortest length that is farther away costs more than its bytes. */
  private static final int TOO_FAR = 4096;

  private static final int GOOD_LENGTH = 8;
  private static final int MAX_LAZY = 16;
  private static final int NICE_LENGTH = 128;
  private static final int MAX_CHAIN = 128;

  private final int windowSize;
  private final int maxDistance;
  private final int hashMask;
  private final int hashShift;

  /** The last position of each hash, and for each position the one before with the same hash. */
  private final int[] head;

  private final int[] previous;
  private final DeflateBlocks blocks;

  /** The input, padded so that comparisons stay in bounds. */
  private byte[] bytes = {};

  private int size;

  /** The start of zlib's window, which slides by half its size. Position 0 in it means none. */
  private int windowStart;

  /** How far the window is filled. */
  private int filled;

  private int matchStart;

  /** Takes zlib's parameters: window bits from 9 to 15, and a memory level from 1 to 9. */
  public ZlibDeflater(int windowBits, int memoryLevel) {
    int hashBits = memoryLevel + 7;
    this.windowSize = 1 << windowBits;
    this.maxDistance = windowSize - MIN_LOOKAHEAD;
    this.hashMask = (1 << hashBits) - 1;
    this.hashShift = (hashBits + MIN_MATCH - 1) / MIN_MATCH;
    this.head = new int[1 << hashBits];
    this.previous = new int[windowSize];
    this.blocks = new DeflateBlocks((1 << (memoryLevel + 6)) - 1);
  }

  /** Writes as much raw deflate as fits in the target, and returns the full length. */
  public int deflate(byte[] source, int offset, int length, byte[] target) {
    if (bytes.length < length + MAX_MATCH + 1) {
      bytes = new byte[length + MAX_MATCH + 1];
    }
    System.arraycopy(source, offset, bytes, 0, length);
    Arrays.fill(bytes, length, length + MAX_MATCH + 1, (byte) 0);
    Arrays.fill(head, 0);
    size = length;
    windowStart = 0;
    filled = 0;
    matchStart = 0;
    blocks.begin(bytes, target);
    compress();
    return blocks.length();
  }

  /** Takes a match only if none that begins one byte later is longer. */
  private void compress() {
    int at = 0;
    int matchLength = MIN_MATCH - 1;
    int blockStart = 0;
    boolean isLiteralOpen = false;
    while (true) {
      fill(at);
      int left = filled - at;
      if (left == 0) {
        break;
      }
      int candidate = left >= MIN_MATCH ? insert(at) : windowStart;
      int beforeLength = matchLength;
      int beforeStart = matchStart;
      matchLength = MIN_MATCH - 1;
      if (candidate > windowStart && beforeLength < MAX_LAZY && at - candidate <= maxDistance) {
        matchLength = longestMatch(at, candidate, beforeLength, left);
        if (matchLength == MIN_MATCH && at - matchStart > TOO_FAR) {
          matchLength = MIN_MATCH - 1;
        }
      }
      boolean isFull = false;
      if (beforeLength >= MIN_MATCH && matchLength <= beforeLength) {
        isFull = blocks.match(at - 1 - beforeStart, beforeLength - MIN_MATCH);
        int end = at - 1 + beforeLength;
        int lastInsert = at + left - MIN_MATCH;
        for (at++; at < end; at++) {
          if (at <= lastInsert) {
            insert(at);
          }
        }
        isLiteralOpen = false;
        matchLength = MIN_MATCH - 1;
      } else {
        if (isLiteralOpen) {
          isFull = blocks.literal(bytes[at - 1] & 0xff);
        }
        if (isFull) {
          // the literal at this position is not part of the block yet
          blocks.flush(blockStart, at - blockStart, blockStart >= windowStart, false);
          blockStart = at;
          isFull = false;
        }
        isLiteralOpen = true;
        at++;
      }
      if (isFull) {
        blocks.flush(blockStart, at - blockStart, blockStart >= windowStart, false);
        blockStart = at;
      }
    }
    if (isLiteralOpen) {
      blocks.literal(bytes[at - 1] & 0xff);
    }
    blocks.flush(blockStart, at - blockStart, blockStart >= windowStart, true);
  }

  /** Moves the window as zlib does, which decides what is forgotten. */
  private void fill(int at) {
    while (filled - at < MIN_LOOKAHEAD) {
      if (at - windowStart >= windowSize + maxDistance) {
        windowStart += windowSize;
      }
      if (filled == size) {
        return;
      }
      filled = Math.min(size, windowStart + 2 * windowSize);
    }
  }

  /** Notes a position; returns the last one before it with the same hash. */
  private int insert(int at) {
    int hash =
        (((bytes[at] & 0xff) << (2 * hashShift))
                ^ ((bytes[at + 1] & 0xff) << hashShift)
                ^ (bytes[at + 2] & 0xff))
            & hashMask;
    int last = head[hash];
    previous[at & (windowSize - 1)] = last;
    head[hash] = at;
    return last;
  }

  private int longestMatch(int at, int first, int beforeLength, int left) {
    byte[] window = bytes;
    int chain = beforeLength >= GOOD_LENGTH ? MAX_CHAIN >> 2 : MAX_CHAIN;
    int nice = Math.min(NICE_LENGTH, left);
    int limit = Math.max(windowStart, at - maxDistance);
    int best = beforeLength;
    int candidate = first;
    do {
      if (window[candidate + best] == window[at + best]
          && window[candidate + best - 1] == window[at + best - 1]
          && window[candidate] == window[at]
          && window[candidate + 1] == window[at + 1]) {
        int differs =
            Arrays.mismatch(window, candidate, candidate + MAX_MATCH, window, at, at + MAX_MATCH);
        int length = differs < 0 ? MAX_MATCH : differs;
        if (length > best) {
          matchStart = candidate;
          best = length;
          if (length >= nice) {
            break;
          }
        }
      }
      candidate = previous[candidate & (windowSize - 1)];
      chain--;
    } while (candidate > limit && chain != 0);
    return Math.min(best, left);
  }
}
