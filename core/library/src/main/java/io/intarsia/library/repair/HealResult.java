package io.intarsia.library.repair;

import java.util.List;

/**
 * What healing did to the packs of a store.
 *
 * @param packs how many there are
 * @param healed files that were damaged and are as before
 * @param damaged files of which too much is damaged to be healed; the rest of them was healed
 * @param unprotected packs without measurements, of which it is not known whether they are sound
 */
public record HealResult(
    long packs, List<String> healed, List<String> damaged, long unprotected, double seconds) {
  public HealResult {
    healed = List.copyOf(healed);
    damaged = List.copyOf(damaged);
  }
}
