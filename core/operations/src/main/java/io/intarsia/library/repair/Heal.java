package io.intarsia.library.repair;

import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.heal.PackParity.Outcome;
import io.intarsia.store.heal.StoreParity;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Repairs all packs of a store from parity, without opening the store. */
public final class Heal {
  private Heal() {}

  /** Checks every pack against its parity and repairs any differences. */
  public static HealResult run(StoreBackend location, Progress progress) throws IOException {
    long start = System.nanoTime();
    Map<String, Outcome> packs;
    try (Position position = new Position(progress, "healing")) {
      packs = new StoreParity(location).heal(_ -> true, position);
    }
    return new HealResult(
        packs.size(),
        files(packs, Outcome.HEALED),
        files(packs, Outcome.DAMAGED),
        files(packs, Outcome.UNPROTECTED).size(),
        (System.nanoTime() - start) / 1e9);
  }

  private static List<String> files(Map<String, Outcome> packs, Outcome outcome) {
    return packs.keySet().stream().filter(file -> packs.get(file) == outcome).toList();
  }
}
