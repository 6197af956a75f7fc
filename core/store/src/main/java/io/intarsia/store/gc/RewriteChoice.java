package io.intarsia.store.gc;

import io.intarsia.store.GcPolicy;
import io.intarsia.store.PackId;
import io.intarsia.store.pack.PackLayout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which packs are worth rewriting: those of which little is live; then, as long as too much of the
 * store is dead, those with the largest dead share; then small ones, once there are many.
 */
final class RewriteChoice {
  /** A pack shorter than 1/n of the pack size is small. */
  private static final int SMALL_DIVISOR = 8;

  /** Up to this many small packs of a kind are tolerated. */
  private static final int MAX_SMALL = 32;

  private final Collection<PackUse> candidates;
  private final Set<PackId> chosen = new HashSet<>();
  private final Set<PackId> merged = new HashSet<>();

  private RewriteChoice(Collection<PackUse> candidates) {
    this.candidates = candidates;
  }

  /**
   * Makes the choice.
   *
   * @param forced candidates that are rewritten for another reason
   * @param allLiveBytes live stored bytes in the whole store
   * @param keptBytes stored bytes that are reclaimable by other means but are kept
   */
  static RewriteChoice of(
      Collection<PackUse> candidates,
      Set<PackId> forced,
      double allLiveBytes,
      double keptBytes,
      GcPolicy policy,
      long packSize) {
    RewriteChoice choice = new RewriteChoice(candidates);
    choice.chosen.addAll(forced);
    choice.addMostlyDead(policy.rewriteBelow() / 100.0);
    choice.addUntilWithinSlack(allLiveBytes * policy.slack() / 100 - keptBytes);
    for (byte kind : new byte[] {PackLayout.CHUNKS, PackLayout.OBJECTS, PackLayout.DEPENDENT}) {
      choice.addSmall(kind, packSize / SMALL_DIVISOR);
    }
    return choice;
  }

  Set<PackId> packs() {
    return chosen;
  }

  /** The chosen packs that are to be merged because they are small. */
  Set<PackId> merged() {
    return merged;
  }

  private void addMostlyDead(double liveFraction) {
    for (PackUse use : candidates) {
      if (use.liveFraction() < liveFraction) {
        chosen.add(use.pack().id());
      }
    }
  }

  private void addUntilWithinSlack(double maxDeadBytes) {
    List<PackUse> rest = new ArrayList<>();
    double dead = 0;
    for (PackUse use : candidates) {
      if (use.hasDeadEntry() && !chosen.contains(use.pack().id())) {
        rest.add(use);
        dead += use.deadStoredBytes();
      }
    }
    rest.sort(Comparator.comparingDouble(PackUse::liveFraction));
    for (PackUse use : rest) {
      if (dead <= maxDeadBytes) {
        return;
      }
      chosen.add(use.pack().id());
      dead -= use.deadStoredBytes();
    }
  }

  private void addSmall(byte kind, long length) {
    List<PackId> small = new ArrayList<>();
    for (PackUse use : candidates) {
      if (use.pack().kind() == kind && use.pack().length() < length) {
        small.add(use.pack().id());
      }
    }
    if (small.size() > MAX_SMALL) {
      chosen.addAll(small);
      merged.addAll(small);
    }
  }
}
