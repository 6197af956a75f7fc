package io.intarsia.store.range;

/**
 * How a source trades requests against bytes that nobody has asked for.
 *
 * @param maxBytes the longest request; a multiple of the slice size
 * @param gapBytes announced ranges that are at most this far apart share a request
 * @param wholeFileBytes a file up to this size is downloaded whole
 * @param smallReadBytes an unannounced read up to this size downloads the rest of its slices too
 * @param unitBytes a download is widened to multiples of this, except for what is cached
 * @param traceUnitBytes the same for the ranges of a boot trace
 */
public record RequestSizes(
    int maxBytes,
    int gapBytes,
    int wholeFileBytes,
    int smallReadBytes,
    int unitBytes,
    int traceUnitBytes) {
  private static final int SLICE = RangeCache.SLICE_BYTES;

  /** The link may be slow, and downloads are billed. Few requests run at a time. */
  public static final RequestSizes MIRROR =
      new RequestSizes(SLICE, 0, 128 << 10, SLICE / 4, 1, SLICE);

  /** A round trip costs about as much as half a slice. */
  public static final RequestSizes BUCKET =
      new RequestSizes(8 * SLICE, SLICE / 2, 2 * SLICE, 2 * SLICE, 1, 1);

  /** Except for a trace, a node keeps whole slices, because that is what other nodes ask for. */
  public static final RequestSizes SINGLE_NODE =
      new RequestSizes(8 * SLICE, 0, 2 * SLICE, 0, SLICE, 1);

  /** Each slice may come from another peer. */
  public static final RequestSizes PEERS = new RequestSizes(SLICE, 0, 0, 0, SLICE, 1);

  public static final RequestSizes EXACT = new RequestSizes(8 * SLICE, 0, 0, 0, 1, 1);
}
