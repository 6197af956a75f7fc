package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreParts;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Marks live data and makes a plan, without changing anything. Marking runs concurrently with
 * check-ins; {@link #plan} then catches up with their commits. Requires the gc lock.
 */
final class GcPlanning implements AutoCloseable {
  private final Store store;
  private final StoreParts parts;
  private final RootsSource roots;
  private final Set<PackId> listed;
  private final Set<Long> activeSessions;
  private final Marks marks;
  private final ReferenceWalk walk;
  private final Remnants remnants;
  private final List<Fingerprint> readFirst;
  private final Layout layout;
  private final BaseMarks bases;
  private final RewriteBudget budget;
  private Map<PackId, PackUse> uses = Map.of();
  private boolean isIndexIncomplete;

  /** Marks the live data; the chunks of {@code optimized} versions are to be stored together. */
  GcPlanning(Store store, RootsSource roots, RootsSource optimized, RewriteLimit limit)
      throws IOException {
    this.store = store;
    this.parts = store.parts();
    this.roots = roots;
    IndexView before = parts.index().refresh();
    this.listed = new HashSet<>(PackLayout.list(parts.blobs()));
    // after listing: a session that is dead by now cannot add to the listed packs
    this.activeSessions = new HashSet<>(parts.coordination().sweep().keySet());
    activeSessions.add(parts.sessionId());
    listed.removeIf(pack -> activeSessions.contains(pack.session()));
    this.budget = new RewriteBudget(store, before, limit);
    this.marks = new Marks(before);
    this.walk = new ReferenceWalk(store.reader(), marks::markObject);
    this.remnants = new Remnants(store, marks);
    mark();
    this.readFirst = optimized.readFirst();
    this.layout = layout(optimized, before);
    // not the store's reader, which keeps packs open that are to be deleted
    PackReader reader = new PackReader(parts.blobs(), parts.codec(), parts.index()::places);
    this.bases = new BaseMarks(marks, parts.blobs(), reader);
  }

  /** Marks delta bases early, so that little is left to do under the commit lock. */
  void markBases() throws IOException {
    if (BaseMarks.areNeeded(marks.view())) {
      markBases(marks.view(), PackUse.count(marks));
    }
  }

  private void mark() throws IOException {
    RootsSource.Roots now = roots.roots();
    for (Fingerprint root : now.objects()) {
      walk.walk(root, new Marking(marks));
    }
    remnants.mark(now.incomplete());
  }

  private void markBases(IndexView view, Map<PackId, PackUse> uses) throws IOException {
    bases.mark(
        view,
        pack -> {
          PackUse use = uses.get(pack);
          boolean condemned = view.isCondemned(pack);
          return use == null ? condemned : use.isDead() && !activeSessions.contains(pack.session());
        });
  }

  /** Under the gc lock, so that nothing that the versions need is deleted meanwhile. */
  private Layout layout(RootsSource optimized, IndexView view) throws IOException {
    Collection<Fingerprint> versions = optimized.roots().objects();
    if (versions.isEmpty()) {
      return Layout.NONE;
    }
    Marks wanted = new Marks(view);
    ReferenceWalk below = new ReferenceWalk(store.reader(), wanted::markObject);
    for (Fingerprint root : versions) {
      below.walk(root, new Marking(wanted));
    }
    return Layout.of(wanted, readFirst, Reframing.packs(store, optimized, wanted));
  }

  /** Makes the plan. Under the commit lock, which is held until the plan has begun. */
  GcPlan plan() throws IOException {
    mark();
    Map<PackId, PackUse> marked = PackUse.count(marks);
    long kept = marks.keptCount();
    IndexView now = parts.index().refresh();
    markBases(now, marked);
    if (marks.keptCount() > kept) {
      marked = PackUse.count(marks);
    }
    double deadPart = deadPart(marked.values(), bases.savedBytes(), now.condemned());
    if (budget.shortageBytes() > 0) {
      CondemnedFiles files =
          new CondemnedFiles(parts.blobs(), parts.coordination(), parts.sessionId());
      budget.free((double) (files.waitingBytes() + files.bytes(orphans(now))));
    }
    budget.noteLiveBytes(marked.values().stream().mapToDouble(PackUse::liveStoredBytes).sum());
    boolean isPostponed =
        AffordablePacks.postponeAll(
            marked.values(), now.condemned(), store.settings().gc().slack(), budget);
    Predicate<PackId> isCandidate = isPostponed ? _ -> false : candidates(now.condemned());
    budget.free(freedInAnyCase(marked.values(), now.condemned(), isCandidate));
    BaseReplacement replacement =
        PackTransitions.chooseReplacement(
            marked,
            isPostponed ? List.of() : bases.groups(),
            bases.keptBytes(),
            now,
            isCandidate,
            store.settings(),
            budget);
    uses = marked;
    if (!replacement.dependentPacks().isEmpty()) {
      bases.replaceBasesOf(replacement.dependentPacks());
      uses = PackUse.count(marks);
      PackUse.noteReplacedBases(marked, uses);
      budget.free(-replacement.newBaseBytes(marked.values(), uses.values()));
    }
    Map<PackId, Byte> changes =
        PackTransitions.of(
            marked,
            uses,
            replacement,
            now,
            orphans(now),
            isCandidate,
            store.settings(),
            layout,
            budget);
    remnants.retire(changes, now.condemned());
    GcForecast forecast = new GcForecast(parts, marks, layout, activeSessions, remnants.pinned());
    return forecast.plan(marked, uses, replacement, changes, deadPart, budget.deferredBytes());
  }

  /** The garbage in unused packs, and in those that an earlier run has retired. */
  private static double freedInAnyCase(
      Collection<PackUse> uses, Condemned condemned, Predicate<PackId> isCandidate) {
    double bytes = 0;
    for (PackUse use : uses) {
      PackId id = use.pack().id();
      if (isCandidate.test(id)
          && !condemned.isCondemned(id)
          && (use.isDead() || !condemned.isLive(id))) {
        bytes += use.deadStoredBytes();
      }
    }
    return bytes;
  }

  /**
   * Packs that were never published. If a file of the index is missing, some may hold data that a
   * version needs.
   */
  private Set<PackId> orphans(IndexView now) throws IOException {
    Set<PackId> orphans = new HashSet<>(isIndexIncomplete ? Set.of() : listed);
    orphans.removeAll(Index.covered(now));
    orphans.removeIf(now::isCondemned);
    return orphans;
  }

  /** A condemned pack whose file is gone stays condemned: its live data was stored again. */
  private Predicate<PackId> candidates(Condemned condemned) {
    return pack ->
        !activeSessions.contains(pack.session())
            && (listed.contains(pack) || !condemned.isCondemned(pack));
  }

  /** Excludes packs pending deletion, since another gc would not free them sooner. */
  private static double deadPart(Collection<PackUse> uses, double savedBytes, Condemned condemned) {
    double dead = savedBytes;
    double all = 0;
    for (PackUse use : uses) {
      if (!condemned.isCondemned(use.pack().id())) {
        dead += use.deadStoredBytes();
        all += use.pack().length();
      }
    }
    return all == 0 ? 0 : dead / all;
  }

  /** The live data, minus the bases that the plan replaces. */
  Marks marks() {
    return marks;
  }

  RewriteBudget budget() {
    return budget;
  }

  Layout layout() {
    return layout;
  }

  /** Chunks that the optimized versions need before all others, in that order. */
  List<Fingerprint> readFirst() {
    return readFirst;
  }

  /** How much of some packs is live, as the plan sees it. */
  List<PackUse> uses(Set<PackId> packs) {
    return uses.values().stream().filter(use -> packs.contains(use.pack().id())).toList();
  }

  /** Closes the packs that were read, so that they can be deleted. */
  @Override
  public void close() throws IOException {
    bases.close();
  }

  /** Marks chunks; objects are marked by the walk. */
  private final class Marking implements ReferenceWalk.Visitor {
    private final Marks target;

    Marking(Marks target) {
      this.target = target;
    }

    @Override
    public boolean object(Fingerprint fingerprint, StoredObject object, int depth)
        throws IOException {
      return true;
    }

    @Override
    public void chunk(Fingerprint chunk, Fingerprint referrer) throws IOException {
      if (!target.markChunk(chunk) && !isIndexIncomplete) {
        isIndexIncomplete =
            parts.index().view().locate(chunk) == null
                && parts.index().refresh().locate(chunk) == null;
      }
    }
  }
}
