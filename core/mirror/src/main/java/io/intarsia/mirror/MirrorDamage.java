package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.service.SmallFiles;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Condemned;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines which of the files that an update uploads were damaged or lost in the mirror, rather
 * than new or outdated. That decides only what is reported; if in doubt, a file was not damaged.
 */
final class MirrorDamage {
  private final Store store;
  private final MirrorState mirror;
  private final BlobStore raw;
  private final boolean wasComplete;

  /**
   * @param wasComplete false if the previous update may have left out damaged packs
   */
  MirrorDamage(Store store, MirrorState mirror, boolean wasComplete) {
    this.wasComplete = wasComplete;
    this.store = store;
    this.mirror = mirror;
    this.raw = StoreBackend.of(mirror.samples()).blobs();
  }

  /** Whether re-encryption has changed all records since the mirror got them. */
  boolean isReencrypted() throws IOException {
    for (String record : mirror.endRecords()) {
      if (store.header().isEncrypted() && !mirror.hasSame(record) && isIntact(record)) {
        return true;
      }
    }
    return false;
  }

  List<String> among(Collection<String> uploaded) throws IOException {
    long finished = mirror.finishedRecord();
    Set<PackId> indexed = wasComplete ? indexedPacks() : Set.of();
    List<String> damaged = new ArrayList<>();
    for (String file : uploaded) {
      if (mirror.has(file) ? isDamaged(file) : finished >= 0 && isLost(file, finished, indexed)) {
        damaged.add(file);
      }
    }
    return damaged;
  }

  private boolean isDamaged(String file) throws IOException {
    if (Layout.isParity(file)) {
      // Parity that repair has computed again may have another shape.
      return mirror.hasSize(file, 0)
          || mirror.hasSize(file, store.directory().resolve(file).toFile().length());
    }
    return Layout.isPack(file)
        || Layout.isSegment(file)
        || (mirror.isSampled(file) && !isIntact(file));
  }

  private boolean isLost(String file, long finished, Set<PackId> indexed) {
    if (Layout.isPack(file)) {
      return indexed.contains(StoreParity.pack(file));
    }
    return Layout.HEADERS.contains(file)
        || Layout.KEYS.contains(file)
        || (Layout.isRecord(file) && RecordFile.number(file) <= finished)
        || (Layout.isSegment(file) && finished == mirror.ownLastRecord() && hasSamePacks());
  }

  /** Whether nothing but a lost segment can explain that the mirror has another index. */
  private boolean hasSamePacks() {
    Snapshot snapshot = mirror.snapshot();
    return Set.copyOf(Layout.select(mirror.files().keySet(), Layout::isPack))
            .equals(snapshot.packs().keySet())
        && snapshot
            .metadata()
            .keySet()
            .containsAll(Layout.select(mirror.files().keySet(), Layout::isSegment));
  }

  /** The packs in the segments that both have. The mirror got those packs before the segments. */
  private Set<PackId> indexedPacks() throws IOException {
    Set<String> common = new HashSet<>();
    for (String file : Layout.select(mirror.snapshot().metadata().keySet(), Layout::isSegment)) {
      if (mirror.has(file)) {
        common.add(EncryptedFiles.blobKey(file));
      }
    }
    Set<PackId> packs = new HashSet<>();
    for (IndexSegment segment : store.parts().index().refresh().segments()) {
      if (common.contains(segment.key())) {
        segment.packs().stream().map(SegmentPack::id).forEach(packs::add);
      }
    }
    // After re-encryption, the mirror has a pack under its former name.
    Layout.select(mirror.files().keySet(), Layout::isPack).stream()
        .filter(file -> !mirror.snapshot().packs().containsKey(file))
        .forEach(file -> packs.remove(StoreParity.pack(file)));
    Condemned condemned = condemned();
    if (condemned == null) {
      return Set.of();
    }
    // gc may have changed its mind about a pack that an update has deleted.
    packs.removeAll(condemned.packs().keySet());
    return packs;
  }

  /** The mirror's list; null if it is damaged. */
  @Nullable Condemned condemned() throws IOException {
    try {
      return Condemned.read(store.parts().keys().blobs(raw));
    } catch (StoreException | KeyException | EOFException e) {
      DebugLog.ignored("cannot read the mirror's list of condemned packs", e);
      return null;
    }
  }

  private boolean isIntact(String file) throws IOException {
    return SmallFiles.isIntact(store, raw, file);
  }
}
