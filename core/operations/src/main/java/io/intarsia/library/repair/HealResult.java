package io.intarsia.library.repair;

import java.util.List;

/// The result of repairing a store's packs from parity.
///
/// @param healed files repaired from parity
/// @param damaged files too badly damaged to repair
/// @param unprotected packs without parity
public record HealResult(
    long packs, List<String> healed, List<String> damaged, long unprotected, double seconds) {
  public HealResult {
    healed = List.copyOf(healed);
    damaged = List.copyOf(damaged);
  }
}
