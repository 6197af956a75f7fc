package io.intarsia.store.verify;

import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import java.util.List;
import java.util.Set;

/**
 * The result of a verification.
 *
 * @param checkedChunks chunks and objects whose fingerprints were computed
 * @param checkedBytes bytes read from all files
 * @param frameBytes stored bytes of all frames in the packs in use
 * @param readFrameBytes the part of {@code frameBytes} that was read
 * @param skippedBytes the part skipped because an interrupted verification found it intact
 * @param damaged the damage found; empty if the store is intact
 * @param healable damaged packs that can be fully repaired from parity
 * @param unprotected intact packs without usable parity
 * @param lacksRecordCopies whether a record has no spare copy yet, which is not damage
 */
public record StoreVerifyResult(
    long checkedChunks,
    long checkedBytes,
    long frameBytes,
    long readFrameBytes,
    long skippedBytes,
    List<Damage> damaged,
    Set<PackId> healable,
    Set<PackId> unprotected,
    boolean lacksRecordCopies) {
  public StoreVerifyResult {
    healable = Set.copyOf(healable);
    unprotected = Set.copyOf(unprotected);
    damaged = List.copyOf(damaged);
  }

  /**
   * One damage.
   *
   * @param file relative to the store
   * @param what what is wrong
   * @param affected chunks and objects whose copy in this file cannot be read
   * @param lost those of them that have no intact copy elsewhere
   * @param isLeftBehind whether it is damage only if a version needs what is lost. An interrupted
   *     check-in may leave frames in retired packs whose bases are in no pack; gc deletes them
   */
  public record Damage(
      String file,
      String what,
      List<Fingerprint> affected,
      List<Fingerprint> lost,
      boolean isLeftBehind) {}
}
