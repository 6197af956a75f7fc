package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.session.Condemned;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What a garbage collection is going to do. Immutable.
 *
 * @param changes packs that get another state, {@link Condemned#RETIRED} or {@link
 *     Condemned#CONDEMNED}
 * @param rewritten packs of which the live part moves into new packs
 * @param deadPart part of the bytes of all packs that is dead, 0 to 1
 * @param expected what will come of it; nothing was compressed, so freed bytes are mostly right to
 *     a few per cent of the store, and to a tenth where chunks change their bases
 */
public record GcPlan(
    Map<PackId, Byte> changes, Set<PackId> rewritten, double deadPart, OptimizeResult expected) {
  public GcPlan {
    changes = Map.copyOf(changes);
    rewritten = Set.copyOf(rewritten);
  }

  /** Packs in which nothing is needed. */
  Set<PackId> condemned() {
    Set<PackId> condemned = new HashSet<>();
    changes.forEach((pack, state) -> {
      if (state == Condemned.CONDEMNED) {
        condemned.add(pack);
      }
    });
    return condemned;
  }
}
