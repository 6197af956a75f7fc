package io.intarsia.library.repair;

import io.intarsia.catalog.Gap;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import java.util.List;

/// The result of a repair.
///
/// @param damagedFiles before the repair
/// @param lost chunks and objects that were lost
/// @param restored how many of those were recovered
/// @param reindexed each `NAME@V` whose directory trees were rebuilt
/// @param damaged remaining damage
/// @param damagedLeftOut as in [verify](#verify)
/// @param lostFiles metadata files whose content was not recovered in full
/// @param gaps what could not be repaired or verified
public record RepairResult(
    long damagedFiles,
    long lost,
    long restored,
    double seconds,
    List<String> reindexed,
    List<String> notes,
    List<Damage> damaged,
    long damagedLeftOut,
    List<String> lostFiles,
    List<Gap> gaps) {
  public RepairResult {
    reindexed = List.copyOf(reindexed);
    notes = List.copyOf(notes);
    damaged = List.copyOf(damaged);
    lostFiles = List.copyOf(lostFiles);
  }
}
