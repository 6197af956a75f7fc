package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Cuts a {@link RewriteChoice} down to what a budget covers or a shortage of space requires, best
 * packs first.
 */
final class AffordablePacks {
  /** A fuller pack costs more than nine bytes of upload for each byte that it frees. */
  private static final double MAX_LIVE_FRACTION = 0.9;

  /** The share of the new data that may go to merging small packs while garbage is waiting. */
  private static final double MERGING_SHARE = 0.25;

  private final RewriteBudget budget;
  private final Set<PackId> chosen = new HashSet<>();

  private AffordablePacks(RewriteBudget budget) {
    this.budget = budget;
  }

  /**
   * Decides whether to leave all packs to a later run. Freeing any of them means rewriting all that
   * have a dead object, which may be all the store's metadata.
   */
  static boolean postponeAll(
      Collection<PackUse> uses, Condemned condemned, int slackPercent, RewriteBudget budget) {
    double metadataBytes = 0;
    double unusedBytes = 0;
    double excessBytes = 0;
    for (PackUse use : uses) {
      if (condemned.isLive(use.pack().id())) {
        metadataBytes += use.hasDeadObject() ? use.liveStoredBytes() : 0;
        unusedBytes += use.isDead() ? use.deadStoredBytes() : 0;
        excessBytes += use.deadStoredBytes() - use.liveStoredBytes() * slackPercent / 100;
      } else if (!use.isDead() || !condemned.isCondemned(use.pack().id())) {
        return false; // an earlier run is unfinished
      }
    }
    boolean postpones =
        budget.saveUpFor(metadataBytes)
            && unusedBytes < metadataBytes
            && budget.shortageBytes() <= 0;
    if (postpones) {
      budget.defer(Math.max(unusedBytes, excessBytes));
    }
    return postpones;
  }

  /**
   * Returns the packs to rewrite, and charges the budget.
   *
   * @param unpaid the candidates that the budget has not been charged for
   * @param hasChanges whether other packs change their state in any case
   */
  static Set<PackId> of(
      Collection<PackUse> unpaid, RewriteChoice choice, boolean hasChanges, RewriteBudget budget) {
    List<PackUse> wanted = new ArrayList<>();
    List<PackUse> metadata = new ArrayList<>();
    for (PackUse use : unpaid) {
      if (use.hasDeadObject()) {
        metadata.add(use);
      } else if (choice.packs().contains(use.pack().id())) {
        wanted.add(use);
      }
    }
    double metadataBytes = metadata.stream().mapToDouble(PackUse::liveStoredBytes).sum();
    double wantedBytes = wanted.stream().mapToDouble(PackUse::liveStoredBytes).sum();
    if ((choice.packs().isEmpty() && !hasChanges)
        || (!budget.retainsMuch() && budget.trySpend(metadataBytes + wantedBytes))) {
      return choice.packs();
    }
    budget.spendOnMetadata(metadataBytes); // any change retires these packs
    return new AffordablePacks(budget).choose(wanted, metadata, choice.merged());
  }

  private Set<PackId> choose(List<PackUse> wanted, List<PackUse> metadata, Set<PackId> merged) {
    for (PackUse use : wanted) {
      if (budget.isDue(use)) {
        chosen.add(use.pack().id());
        budget.spendWithoutDebt(use.liveStoredBytes());
      }
    }
    List<PackUse> small =
        wanted.stream()
            .filter(use -> merged.contains(use.pack().id()))
            .sorted(Comparator.comparingDouble(PackUse::liveStoredBytes))
            .toList();
    addSmall(small, (double) budget.newBytes() * MERGING_SHARE);
    if (!budget.retainsMuch() && addEmptiest(wanted)) {
      addSmall(small, Double.POSITIVE_INFINITY);
    }
    if (budget.shortageBytes() > 0) {
      endShortage(wanted, metadata);
    }
    wanted.stream().filter(this::isLeft).forEach(use -> budget.defer(use.deadStoredBytes()));
    return chosen;
  }

  /** Goes beyond the budget, but only until the chosen packs free enough. */
  private void endShortage(List<PackUse> emptiestFirst, List<PackUse> metadata) {
    metadata.forEach(use -> chosen.add(use.pack().id()));
    Stream.concat(metadata.stream(), emptiestFirst.stream())
        .filter(use -> !isLeft(use))
        .forEach(use -> budget.free(use.deadStoredBytes()));
    for (PackUse use : emptiestFirst) {
      if (budget.shortageBytes() > 0 && use.hasDeadEntry() && chosen.add(use.pack().id())) {
        budget.spendWithoutDebt(use.liveStoredBytes());
        budget.free(use.deadStoredBytes());
      }
    }
  }

  /** Returns false if it stopped to save up for a pack, which worse ones must not overtake. */
  private boolean addEmptiest(List<PackUse> wanted) {
    wanted.sort(Comparator.comparingDouble(PackUse::liveFraction));
    for (PackUse use : wanted) {
      if (isLeft(use) && use.liveFraction() <= MAX_LIVE_FRACTION) {
        if (!budget.trySpend(use.liveStoredBytes())) {
          return false;
        }
        chosen.add(use.pack().id());
      }
    }
    return true;
  }

  private void addSmall(List<PackUse> smallestFirst, double maxBytes) {
    double leftBytes = maxBytes;
    for (byte kind : new byte[] {PackLayout.OBJECTS, PackLayout.DEPENDENT, PackLayout.CHUNKS}) {
      List<PackId> packs = new ArrayList<>();
      double bytes = 0;
      for (PackUse use : smallestFirst) {
        double total = bytes + use.liveStoredBytes();
        if (use.pack().kind() == kind
            && isLeft(use)
            && total <= leftBytes
            && budget.covers(total)) {
          packs.add(use.pack().id());
          bytes = total;
        }
      }
      if (packs.size() > 1) {
        chosen.addAll(packs);
        budget.spend(bytes);
        leftBytes -= bytes;
      }
    }
  }

  private boolean isLeft(PackUse use) {
    return !chosen.contains(use.pack().id());
  }
}
