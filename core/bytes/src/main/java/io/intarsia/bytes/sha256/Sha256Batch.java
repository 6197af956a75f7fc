package io.intarsia.bytes.sha256;

import io.intarsia.bytes.security.MessageDigests;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the SHA-256 of many ranges of one buffer. Ranges may overlap and differ in length; 16 of
 * similar length keep all lanes busy. Not thread-safe.
 */
public final class Sha256Batch {
  private static final int DIGEST_BYTES = 32;

  /** The JDK hashes this much in less time than it takes to prepare the lanes. */
  private static final int MIN_KERNEL_BYTES = 1024;

  private static final ThreadLocal<MessageDigest> JDK =
      ThreadLocal.withInitial(MessageDigests::sha256);

  private final byte[] data;
  private int[] offsets = new int[32];
  private int[] lengths = new int[32];
  private int count;
  private long totalBytes;

  public Sha256Batch(byte[] data) {
    this.data = data;
  }

  /** Adds a range, and returns its index. Its bytes are not read before {@link #digests()}. */
  public int add(int offset, int length) {
    Objects.checkFromIndexSize(offset, length, data.length);
    if (count == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * count);
      lengths = Arrays.copyOf(lengths, 2 * count);
    }
    offsets[count] = offset;
    lengths[count] = length;
    totalBytes += length;
    return count++;
  }

  /** Returns 32 bytes for each range, in the order in which they were added. */
  public byte[] digests() {
    boolean isTrivial = count < 2 || totalBytes < MIN_KERNEL_BYTES;
    return digests(isTrivial ? null : Sha256Implementation.current().kernel());
  }

  byte[] digests(@Nullable Kernel kernel) {
    byte[] digests = new byte[Math.multiplyExact(DIGEST_BYTES, count)];
    if (kernel == null) {
      for (int i = 0; i < count; i++) {
        hashWithJdk(i, digests);
      }
      return digests;
    }
    int[] order = longestFirst();
    int outliers = outliers(order, kernel);
    for (int i = 0; i < outliers; i++) {
      hashWithJdk(order[i], digests);
    }
    int[] ranges = new int[3 * (count - outliers)];
    for (int i = outliers, at = 0; i < count; i++, at += 3) {
      ranges[at] = offsets[order[i]];
      ranges[at + 1] = lengths[order[i]];
      ranges[at + 2] = order[i];
    }
    kernel.code().hash(data, ranges, digests);
    return digests;
  }

  private int[] longestFirst() {
    long[] keys = new long[count];
    for (int i = 0; i < count; i++) {
      keys[i] = (long) -lengths[i] << 32 | i;
    }
    Arrays.sort(keys);
    int[] order = new int[count];
    for (int i = 0; i < count; i++) {
      order[i] = (int) keys[i];
    }
    return order;
  }

  /**
   * How many of the longest ranges to leave to the JDK. A single lane is slower than the JDK, so a
   * range must not run much longer than the others.
   */
  private int outliers(int[] order, Kernel kernel) {
    int best = 0;
    double bestCost = Double.MAX_VALUE;
    long jdkBytes = 0;
    for (int i = 0; i <= Math.min(count, kernel.lanes()); i++) {
      int longest = i < count ? lengths[order[i]] : 0;
      long bytesPerLane = Math.max(longest, (totalBytes - jdkBytes) / kernel.lanes());
      double cost = jdkBytes + kernel.cost() * bytesPerLane;
      if (cost < bestCost) {
        best = i;
        bestCost = cost;
      }
      jdkBytes += longest;
    }
    return best;
  }

  private void hashWithJdk(int index, byte[] digests) {
    MessageDigest digest = JDK.get();
    digest.update(data, offsets[index], lengths[index]);
    try {
      digest.digest(digests, DIGEST_BYTES * index, DIGEST_BYTES);
    } catch (DigestException e) {
      throw new IllegalStateException(e);
    }
  }
}
