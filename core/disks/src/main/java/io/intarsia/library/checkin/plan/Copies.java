package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.VolumeMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The disk ranges that mirror others. Files are read from one side of a mirror. The other side
 * would be split at different boundaries and stored again, unless the same files own it too.
 */
public final class Copies {
  public static final Copies NONE = new Copies();

  /** How many levels of mirrors on mirrors are followed. */
  private static final int MAX_LEVELS = 3;

  private static final int WINDOW_BYTES = 1 << 20;
  private static final int BLOCK = 4096;

  private final List<Run> runs = new ArrayList<>();

  /** Two ranges of the address space that should be equal. */
  public record Run(long original, long copy, long length) {}

  private Copies() {}

  static Copies of(List<MirrorPair> mirrors, long imageBytes) throws IOException {
    Copies copies = new Copies();
    long[] room = {imageBytes};
    try {
      for (MirrorPair mirror : mirrors) {
        VolumeMap original = mirror.original();
        original.visit(
            0,
            original.size(),
            (start, address, length) ->
                mirror
                    .copy()
                    .visit(
                        start,
                        length,
                        (from, copy, bytes) -> {
                          room[0] -= bytes;
                          if (room[0] < 0 || copies.runs.size() == VolumeMap.MAX_SEGMENTS) {
                            throw new UnsupportedException("mirror", "too many copies");
                          }
                          copies.runs.add(new Run(address + from - start, copy, bytes));
                        }));
      }
    } catch (UnsupportedException e) {
      // The remaining copies stay in the skeleton, which only costs space.
    }
    return copies;
  }

  public List<Run> runs() {
    return runs;
  }

  /** Adds their copies to ranges. */
  public RangeList including(RangeList ranges) throws IOException {
    RangeList all = ranges;
    for (int level = 0; level < MAX_LEVELS && !runs.isEmpty(); level++) {
      RangeCollector more = new RangeCollector();
      more.add(all);
      for (Run run : runs) {
        long shift = run.copy - run.original;
        all.visit(
            run.original,
            run.original + run.length,
            (from, to) -> more.add(from + shift, to + shift));
      }
      all = more.list();
    }
    return all;
  }

  /** Assigns to files the copies of their data in {@code candidates} that are verified as equal. */
  OwnedRanges claim(
      OwnedRanges owned,
      RangeList candidates,
      ByteSource space,
      PlanTotals totals,
      PlanMemory memory)
      throws IOException {
    OwnedRanges all = owned;
    OwnedRanges added = owned;
    for (int level = 0; level < MAX_LEVELS && !runs.isEmpty() && added.size() > 0; level++) {
      Comparison comparison = new Comparison(added, memory.maxRanges() - all.size(), space, totals);
      for (Run run : runs) {
        long shift = run.copy - run.original;
        candidates.visit(
            run.copy,
            run.copy + run.length,
            (from, to) -> comparison.compare(from - shift, to - shift, shift));
      }
      added = OwnedRanges.settle(comparison.equal);
      all = all.with(added);
    }
    return all;
  }

  /** Compares owned ranges with their copies, reading both a window at a time. */
  private static final class Comparison {
    private final OwnedRanges owned;
    private final int maxClaims;
    private final ByteSource space;
    private final PlanTotals totals;
    private final ClaimedRanges equal = new ClaimedRanges();
    private final byte[] original = new byte[WINDOW_BYTES];
    private final byte[] copy = new byte[WINDOW_BYTES];

    Comparison(OwnedRanges owned, int maxClaims, ByteSource space, PlanTotals totals) {
      this.owned = owned;
      this.maxClaims = maxClaims;
      this.space = space;
      this.totals = totals;
    }

    void compare(long from, long to, long shift) throws IOException {
      for (long pos = from; pos < to && equal.size() < maxClaims; ) {
        int first = owned.firstEndingAfter(pos);
        if (first == owned.size() || owned.disk(first) >= to) {
          return;
        }
        totals.requireNotStopped();
        long start = Math.max(pos, owned.disk(first));
        pos = Math.min(to, start + WINDOW_BYTES);
        DiskReads.read(space, start, original, 0, (int) (pos - start));
        DiskReads.read(space, start + shift, copy, 0, (int) (pos - start));
        for (int i = first; i < owned.size() && owned.disk(i) < pos; i++) {
          claimEqual(
              i, start, (int) (Math.min(pos, owned.disk(i) + owned.length(i)) - start), shift);
        }
      }
    }

    /** Claims the equal blocks of one owned range, up to {@code end} in the window. */
    private void claimEqual(int range, long window, int end, long shift) {
      for (int at = (int) Math.max(0, owned.disk(range) - window); at < end; ) {
        int mismatch = Arrays.mismatch(original, at, end, copy, at, end);
        int length = mismatch < 0 ? end - at : mismatch - mismatch % BLOCK;
        if (length > 0) {
          equal.add(
              owned.content(range),
              owned.file(range) + window + at - owned.disk(range),
              window + at + shift,
              length);
        }
        at += length + BLOCK;
      }
    }
  }
}
