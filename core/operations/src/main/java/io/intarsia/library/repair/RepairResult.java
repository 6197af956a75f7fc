package io.intarsia.library.repair;

import io.intarsia.library.maintenance.VerifyResult.Damage;
import java.util.List;

/**
 * The result of a repair.
 *
 * @param damagedFiles the store files that were damaged before the repair
 * @param lost the number of needed chunks and objects that had no intact copy in the store
 * @param restored how many of them were found elsewhere
 * @param reindexed the versions whose trees were rebuilt from their disks, as {@code NAME@V}
 * @param notes messages about unusable sources and about rebuilt or restored parts
 * @param damaged the remaining damage; empty after a complete repair
 * @param damagedLeftOut the number of damaged items not listed
 * @param lostFiles the metadata files whose content was not recovered in full, even if the store is
 *     intact again
 */
public record RepairResult(
    long damagedFiles,
    long lost,
    long restored,
    double seconds,
    List<String> reindexed,
    List<String> notes,
    List<Damage> damaged,
    long damagedLeftOut,
    List<String> lostFiles) {
  public RepairResult {
    reindexed = List.copyOf(reindexed);
    notes = List.copyOf(notes);
    damaged = List.copyOf(damaged);
    lostFiles = List.copyOf(lostFiles);
  }
}
