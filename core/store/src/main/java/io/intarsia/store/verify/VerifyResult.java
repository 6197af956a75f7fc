package io.intarsia.store.verify;

import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import java.util.List;
import java.util.Set;

/**
 * What a verification found.
 *
 * @param checkedChunks chunks and objects whose fingerprints were computed
 * @param checkedBytes bytes read, of all files
 * @param frameBytes stored bytes of all frames of the packs that are in use
 * @param readFrameBytes those of them that were read
 * @param skippedBytes those that were not read because an interrupted verification had found their
 *     packs sound
 * @param damaged what is damaged; empty if the store is sound
 * @param healable damaged packs that can be healed as a whole
 * @param unprotected sound packs of which nothing is known from which they could be healed
 */
public record VerifyResult(
    long checkedChunks,
    long checkedBytes,
    long frameBytes,
    long readFrameBytes,
    long skippedBytes,
    List<Damage> damaged,
    Set<PackId> healable,
    Set<PackId> unprotected) {
  public VerifyResult {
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
