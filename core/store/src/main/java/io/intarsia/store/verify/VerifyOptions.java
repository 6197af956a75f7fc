package io.intarsia.store.verify;

import io.intarsia.bytes.work.Budget;
import io.intarsia.store.PackId;
import java.util.Set;

/**
 * How thoroughly to verify.
 *
 * @param percent share of frames to read, 0 to 100; 0 checks only structure, tables of contents and
 *     index
 * @param threads the maximum number of checking threads; with one, the calling thread reads and
 *     checks
 * @param resume whether to skip packs that an interrupted full verification found intact
 * @param suspects packs that are always read in full
 * @param firstRecord the first record to read; earlier ones need only exist
 * @param checksParity false leaves the result without healable and unprotected packs
 */
public record VerifyOptions(
    double percent,
    int threads,
    boolean resume,
    Set<PackId> suspects,
    long firstRecord,
    boolean checksParity) {
  public static VerifyOptions full() {
    return sample(100);
  }

  public static VerifyOptions quick() {
    return sample(0);
  }

  /** Reads a percentage of the frames; consecutive samples cover different ones. */
  public static VerifyOptions sample(double percent) {
    return new VerifyOptions(percent, Budget.threads());
  }

  public VerifyOptions(double percent, int threads) {
    this(percent, threads, false, Set.of(), 1, true);
  }

  public VerifyOptions {
    if (!(percent >= 0 && percent <= 100) || threads < 1) {
      throw new IllegalArgumentException("percent " + percent + ", threads " + threads);
    }
    if (resume && percent < 100) {
      throw new IllegalArgumentException("only a full verification can be resumed");
    }
    suspects = Set.copyOf(suspects);
  }

  /** Returns a copy that resumes an interrupted verification. */
  public VerifyOptions resuming() {
    return new VerifyOptions(percent, threads, true, suspects, firstRecord, checksParity);
  }

  /** Returns a copy that always reads these packs in full. */
  public VerifyOptions withSuspects(Set<PackId> packs) {
    return new VerifyOptions(percent, threads, resume, packs, firstRecord, checksParity);
  }

  /** Returns a copy with another {@link #firstRecord}. */
  public VerifyOptions fromRecord(long number) {
    return new VerifyOptions(percent, threads, resume, suspects, number, checksParity);
  }

  /** Returns a copy for a caller that needs only the damage. */
  public VerifyOptions withoutParity() {
    return new VerifyOptions(percent, threads, resume, suspects, firstRecord, false);
  }
}
