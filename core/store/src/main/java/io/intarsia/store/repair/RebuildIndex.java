package io.intarsia.store.repair;

import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.heal.PackScan;
import io.intarsia.store.index.Compaction;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.PackIndexer;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.index.SegmentMerger;
import io.intarsia.store.index.SegmentNames;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rebuilds the index from the packs' tables of contents. Batches of entries are sorted in memory
 * and published as segments; then the old segments are deleted and the new ones merged. An
 * interruption never leaves a previously indexed pack unindexed.
 */
public final class RebuildIndex {
  /** About 60 MB in memory. */
  private static final int MAX_PENDING = 1 << 19;

  /** Reads of a file before it counts as damaged. */
  private static final int READ_ATTEMPTS = 3;

  private final BlobStore raw;
  private final BlobStore blobs;
  private final SegmentNames names;
  private final Condemned condemned;
  private final List<String> unreadable = new ArrayList<>();
  private final Set<PackId> unreadableIds = new HashSet<>();
  private final Set<PackId> indexed = new HashSet<>();
  private final StoreProgress progress;
  private long packBytes;
  private long indexedBytes;
  private long entries;

  private RebuildIndex(BlobStore raw, StoreKeys keys, SegmentNames names, StoreProgress progress)
      throws IOException {
    this.raw = raw;
    this.blobs = keys.blobs(raw);
    this.names = names;
    this.progress = progress;
    this.condemned = Condemned.read(blobs);
  }

  /**
   * The result of a rebuild.
   *
   * @param packs packs indexed
   * @param entries chunks and objects indexed
   * @param unreadablePacks packs with a damaged table of contents; readable old entries were kept
   */
  public record RebuildResult(int packs, long entries, List<String> unreadablePacks) {}

  /**
   * Replaces the index. Waits for running commits and gc, and blocks new ones.
   *
   * @throws io.intarsia.store.error.DamagedException if {@code condemned} is damaged
   */
  public static RebuildResult run(StoreBackend location) throws IOException {
    return run(location, StoreKeys.open(location, KeySource.NONE), (_, _) -> {});
  }

  /** Also supports encrypted stores; {@code progress} receives the bytes of packs indexed. */
  public static RebuildResult run(StoreBackend location, StoreKeys keys, StoreProgress progress)
      throws IOException {
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.GC);
        var _ = coordination.lock(Coordination.Lock.INDEX);
        var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      BlobStore raw = location.blobs(session.name()).forScan();
      return new RebuildIndex(raw, keys, new SegmentNames(session.id()), progress).run();
    }
  }

  private RebuildResult run() throws IOException {
    List<String> old = blobs.list(IndexLayout.PREFIX);
    Set<PackId> packs = new HashSet<>(PackLayout.list(blobs));
    packs.removeIf(condemned::isCondemned);
    PackScan all = scan(packs);
    packBytes = all.bytes();
    Set<PackId> unverified = index(all, Set.of(PackLayout.CHUNKS));
    unverified.addAll(unreadableIds);
    // check-ins must not use objects before everything below them has been found
    Condemned retired = condemned.retire(unverified, blobs);
    index(scan(unverified), Set.of(PackLayout.OBJECTS, PackLayout.DEPENDENT));
    salvage(old);
    for (String key : old) {
      blobs.delete(key);
    }
    unverified.removeAll(new ClosureCheck(blobs, new Index(blobs).refresh()).incomplete());
    unverified.removeIf(pack -> !condemned.isLive(pack));
    if (!unverified.isEmpty()) {
      retired.replaceBy(retired.without(unverified), blobs);
    }
    merge();
    return new RebuildResult(indexed.size(), entries, unreadable);
  }

  private PackScan scan(Set<PackId> packs) throws IOException {
    return new PackScan(raw, packs::contains, /* readsParity= */ false);
  }

  /** Publishes the packs of some kinds; returns those of the others. */
  private Set<PackId> index(PackScan scan, Set<Byte> kinds) throws IOException {
    Set<PackId> others = new HashSet<>();
    PendingIndex pending = new PendingIndex();
    for (PackId id : scan.packs()) {
      scan.reach(id);
      try {
        PackFile pack = withRetries(_ -> PackFile.read(blobs, id));
        if (kinds.contains(pack.kind())) {
          PackIndexer.add(pending, pack);
          indexed.add(id);
          entries += pack.chunkCount();
          indexedBytes += pack.length();
          progress.reached(indexedBytes, packBytes);
        } else {
          others.add(id);
        }
      } catch (EOFException | StoreException e) {
        if (unreadableIds.add(id)) {
          unreadable.add(PackLayout.key(id));
        }
      }
      if (pending.size() > MAX_PENDING) {
        write(pending);
      }
    }
    write(pending);
    return others;
  }

  private void write(PendingIndex pending) throws IOException {
    if (pending.size() > 0) {
      pending.syncPacks(blobs);
      pending.write(blobs, names.next(), true);
      pending.clear();
    }
  }

  private void merge() throws IOException {
    Index index = new Index(blobs);
    while (Compaction.isDue(index.refresh())) {
      Compaction.run(blobs, index.view(), names);
    }
  }

  /** Keeps the intact old segments' entries for packs with a damaged table of contents. */
  private void salvage(List<String> old) throws IOException {
    List<IndexSegment> intact = new ArrayList<>();
    Set<PackId> others = new HashSet<>(indexed);
    for (String key : unreadable.isEmpty() ? List.<String>of() : old) {
      try {
        IndexSegment segment = withRetries(_ -> openVerified(key));
        intact.add(segment);
        for (SegmentPack pack : segment.packs()) {
          if (!unreadableIds.contains(pack.id())) {
            others.add(pack.id());
          }
        }
      } catch (StoreException e) {
        // that is why the index is being rebuilt
      }
    }
    SegmentMerger.merge(blobs, names.next(), intact, others);
  }

  private IndexSegment openVerified(String key) throws IOException {
    IndexSegment segment = IndexSegment.open(blobs, key);
    segment.checkAll();
    return segment;
  }

  /**
   * The old segments are deleted afterwards, so transient corruption of both a pack and its segment
   * would otherwise drop an intact pack from the index.
   */
  private static <T> T withRetries(RetryPolicy.Attempt<T> read) throws IOException {
    return RetryPolicy.upTo(
            READ_ATTEMPTS, e -> e instanceof EOFException || e instanceof StoreException)
        .run(read);
  }
}
