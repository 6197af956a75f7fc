package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.session.Condemned;
import java.util.Map;
import java.util.Set;

/**
 * The plan of a garbage collection. Immutable.
 *
 * @param changes the new states, {@link Condemned#RETIRED} or {@link Condemned#CONDEMNED}
 * @param rewritten packs whose live data moves into new packs
 * @param writtenBytes the estimated size of those new packs
 * @param deadPart the dead share of all pack bytes, 0 to 1
 * @param expected a forecast; freed bytes are usually accurate to a few percent of the store, or a
 *     tenth if chunks change their bases
 */
public record GcPlan(
    Map<PackId, Byte> changes,
    Set<PackId> rewritten,
    long writtenBytes,
    double deadPart,
    StoreOptimizeResult expected) {
  public GcPlan {
    changes = Map.copyOf(changes);
    rewritten = Set.copyOf(rewritten);
  }
}
