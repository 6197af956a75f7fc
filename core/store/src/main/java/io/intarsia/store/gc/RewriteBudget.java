package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.SegmentPack;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The stored bytes that one collection may rewrite, and the garbage that it leaves for lack of
 * them. See docs/internals/decisions/0009-gc.md.
 */
final class RewriteBudget {
  /** The bytes that each byte of new data pays for in a mirrored store. */
  private static final int UPLOAD_RATE = 2;

  /** The same where old packs are retained. It is near the rate that takes the least space. */
  private static final int RETENTION_RATE = 1;

  /** Savings that are spent at once are retained too, so they stay below 1/n of the store. */
  private static final int RETAINED_SAVINGS_DIVISOR = 8;

  private final BlobStore blobs;
  private final boolean isLimited;

  /** Packs with a smaller live share are rewritten even without credit. */
  private final double dueLiveFraction;

  private final long retainedBytes;

  /** An unlimited run updates an existing file, so that the next run can tell what is new. */
  private final boolean isSaved;

  private final Map<PackId, Long> packLengths = new HashMap<>();
  private final long newBytes;
  private final long onePackBytes;
  private final long uncappedBytes;
  private double maxMetadataCharge;
  private double creditBytes;
  private double deferredBytes;
  private double shortageBytes;
  private boolean retainsMuch;

  /** Packs that are published after {@code view} count as new in the next run. */
  RewriteBudget(Store store, IndexView view, RewriteLimit limit) throws IOException {
    this.blobs = store.parts().blobs();
    this.isLimited = limit.cost() != RewriteLimit.Cost.NONE && store.settings().gc().slack() > 0;
    boolean retains = limit.cost() == RewriteLimit.Cost.RETENTION;
    this.dueLiveFraction = retains ? store.settings().gc().rewriteBelow() / 100.0 : 0;
    this.retainedBytes = limit.retainedBytes();
    this.shortageBytes =
        limit.shortageBytes() > 0 ? (double) limit.shortageBytes() : Double.NEGATIVE_INFINITY;
    BudgetFile last = BudgetFile.read(blobs);
    this.isSaved = isLimited || last != null;
    long onePack = store.settings().options().packSize();
    if (isSaved) {
      for (IndexSegment segment : view.segments()) {
        for (SegmentPack pack : segment.packs()) {
          if (!view.isCondemned(pack.id())) {
            packLengths.put(pack.id(), pack.length());
            onePack = Math.max(onePack, pack.length());
          }
        }
      }
    }
    this.newBytes = last == null ? 0 : Math.max(0, packBytes() - last.packBytes());
    long earned = (retains ? RETENTION_RATE : UPLOAD_RATE) * newBytes;
    long maxSaved = retains ? Math.min(onePack, packBytes() / RETAINED_SAVINGS_DIVISOR) : onePack;
    long saved = last == null ? maxSaved : last.creditBytes();
    this.onePackBytes = onePack;
    this.uncappedBytes = saved + earned;
    this.maxMetadataCharge = (double) newBytes;
    // Savings let small nights add up to any pack, but never to a large upload.
    this.creditBytes = (double) Math.min(uncappedBytes, Math.max(earned, newBytes + maxSaved));
  }

  private long packBytes() {
    return packLengths.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The growth of the packs since the last run; 0 if that is unknown. */
  long newBytes() {
    return newBytes;
  }

  /**
   * Lets savings grow until they pay for a lot of metadata, and for as many bytes of chunks.
   *
   * @return whether they are still too small
   */
  boolean saveUpFor(double metadataBytes) {
    if (!isLimited || metadataBytes <= Math.max(newBytes, onePackBytes)) {
      return false;
    }
    creditBytes = Math.min((double) uncappedBytes, 2 * metadataBytes);
    maxMetadataCharge = Math.max(maxMetadataCharge, creditBytes / 2);
    return creditBytes < 2 * metadataBytes;
  }

  /** If metadata could use up the budget, garbage would grow forever. */
  void spendOnMetadata(double bytes) {
    spend(Math.min(bytes, maxMetadataCharge));
  }

  /** Must precede the choice of packs. */
  void noteLiveBytes(double bytes) {
    retainsMuch = isLimited && retainedBytes > bytes;
  }

  /** Whether more is retained than is live. It then takes less space to let garbage grow. */
  boolean retainsMuch() {
    return retainsMuch;
  }

  /** Whether a pack has so much garbage that it must not wait for credit. */
  boolean isDue(PackUse use) {
    return use.liveFraction() < (retainsMuch ? dueLiveFraction / 2 : dueLiveFraction);
  }

  boolean covers(double bytes) {
    return !isLimited || bytes <= Math.max(0, creditBytes);
  }

  /** Spends the bytes if the budget covers them, and returns whether it did. */
  boolean trySpend(double bytes) {
    boolean isCovered = covers(bytes);
    if (isCovered) {
      spend(bytes);
    }
    return isCovered;
  }

  void spend(double bytes) {
    if (isLimited) {
      creditBytes -= bytes;
    }
  }

  /** The space that the plan has yet to free at any cost; not positive if there is enough. */
  double shortageBytes() {
    return shortageBytes;
  }

  /** Notes space that the plan frees, or uses if negative. That never starts a shortage. */
  void free(double bytes) {
    shortageBytes -= bytes;
  }

  /** Ending a shortage leaves no debt, which would stop gc until the next shortage. */
  void spendWithoutDebt(double bytes) {
    spend(Math.min(bytes, Math.max(0, creditBytes)));
  }

  /** Notes garbage that an unlimited run would free. */
  void defer(double bytes) {
    deferredBytes += bytes;
  }

  long deferredBytes() {
    return (long) deferredBytes;
  }

  /**
   * Pays in advance, so that a killed run neither keeps its credit nor leaves copies as new data.
   */
  void prepay(long expectedBytes) throws IOException {
    save(packBytes() + expectedBytes);
  }

  /** Saves the outcome of the run, and charges what it wrote beyond its estimate. */
  void settle(Set<PackId> condemned, long expectedBytes, long writtenBytes) throws IOException {
    packLengths.keySet().removeAll(condemned);
    spend((double) Math.max(0, writtenBytes - expectedBytes));
    save(packBytes() + writtenBytes);
  }

  private void save(long packBytes) throws IOException {
    if (isSaved) {
      new BudgetFile(packBytes, (long) creditBytes).write(blobs);
    }
  }
}
