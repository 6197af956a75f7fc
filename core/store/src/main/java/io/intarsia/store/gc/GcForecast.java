package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.StoreParts;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Forecasts the result of a plan from the sizes of packs and their live shares. */
final class GcForecast {
  private final CondemnedFiles files;
  private final Condemned condemned;
  private final Marks marks;
  private final Layout layout;
  private final Set<Long> activeSessions;
  private final Set<PackId> pinned;

  GcForecast(
      StoreParts parts, Marks marks, Layout layout, Set<Long> activeSessions, Set<PackId> pinned) {
    this.files = new CondemnedFiles(parts.blobs(), parts.coordination(), parts.sessionId());
    this.condemned = parts.index().view().condemned();
    this.marks = marks;
    this.layout = layout;
    this.activeSessions = activeSessions;
    this.pinned = pinned;
  }

  /** Makes the plan; {@code uses} is {@code marked} without the delta bases being replaced. */
  GcPlan plan(
      Map<PackId, PackUse> marked,
      Map<PackId, PackUse> uses,
      BaseReplacement replacement,
      Map<PackId, Byte> changes,
      double deadPart,
      long deferredBytes)
      throws IOException {
    Set<PackId> rewritten = rewritten(uses.values(), changes);
    double written = replacement.newBaseBytes(marked.values(), uses.values());
    for (PackId pack : rewritten) {
      PackUse use = uses.get(pack);
      written += use == null ? 0 : use.liveStoredBytes();
    }
    Set<PackId> obsolete = new HashSet<>(rewritten);
    changes.forEach((pack, state) -> {
      if (state == Condemned.CONDEMNED) {
        obsolete.add(pack);
      }
    });
    StoreGcResult result = result(obsolete, rewritten.size(), (long) written, deferredBytes);
    return new GcPlan(
        changes,
        rewritten,
        (long) written,
        deadPart,
        new StoreOptimizeResult(
            result, layout.neededBytes(), layout.readBytes(), layout.readBytesWithout(rewritten)));
  }

  /** Retired packs of dead sessions in which something is live. */
  private Set<PackId> rewritten(Collection<PackUse> uses, Map<PackId, Byte> changes) {
    Set<PackId> rewritten = new HashSet<>();
    for (PackUse use : uses) {
      PackId id = use.pack().id();
      byte state = changes.getOrDefault(id, condemned.state(id));
      if (state == Condemned.RETIRED
          && !activeSessions.contains(id.session())
          && !pinned.contains(id)) {
        rewritten.add(id);
      }
    }
    return rewritten;
  }

  /** Packs that other sessions may be reading cannot be deleted yet. */
  private StoreGcResult result(
      Set<PackId> obsolete, int rewritten, long writtenBytes, long deferredBytes)
      throws IOException {
    boolean hasOtherSessions = activeSessions.size() > 1;
    long obsoleteBytes = files.bytes(obsolete);
    long deletable = files.deletableBytes();
    return new StoreGcResult(
        deletable - writtenBytes + (hasOtherSessions ? 0 : obsoleteBytes),
        hasOtherSessions ? obsoleteBytes + files.waitingBytes() - deletable : 0,
        0,
        obsolete.size(),
        rewritten,
        marks.count() - marks.keptCount(),
        deferredBytes);
  }
}
