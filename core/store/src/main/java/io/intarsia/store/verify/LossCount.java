package io.intarsia.store.verify;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.verify.SegmentCheck.FrameTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Finds out which of the chunks that some damage affects have an intact copy elsewhere. */
record LossCount(
    BlobStore blobs,
    PackReader reader,
    SegmentCheck index,
    Condemned condemned,
    FrameSet damagedFrames) {
  /** The damages with what is lost, after all packs were checked. */
  List<StoreVerifyResult.Damage> of(Damages damages, Iterable<PackId> packs) throws IOException {
    addLeftBehind(damages);
    if (!damages.list().isEmpty()) {
      addDependents(damages);
    }
    Set<Fingerprint> lost = new HashSet<>();
    for (Damages.Found found : damages.list()) {
      for (Fingerprint fingerprint : found.affected()) {
        if (!hasOtherPlace(fingerprint)) {
          lost.add(fingerprint);
        }
      }
    }
    if (!lost.isEmpty()) {
      for (PackId pack : packs) {
        if (!index.covers(pack)) {
          removeIntact(lost, pack);
        }
      }
    }
    List<StoreVerifyResult.Damage> result = new ArrayList<>();
    for (Damages.Found found : damages.list()) {
      List<Fingerprint> lostHere = new ArrayList<>(found.affected());
      lostHere.removeIf(fingerprint -> !lost.contains(fingerprint));
      result.add(
          new StoreVerifyResult.Damage(
              found.file(), found.what(), found.affected(), lostHere, found.isLeftBehind()));
    }
    return result;
  }

  /** Adds frames of retired packs whose bases are gone. */
  private void addLeftBehind(Damages damages) throws IOException {
    addDependents(
        frame -> !condemned.isLive(frame.pack()) && !hasBases(frame, this::isAvailable),
        (pack, chunks) -> {
          String what = chunks.size() + " chunk(s) depend on a missing delta base";
          damages.add(new Damages.Found(PackLayout.key(pack), what, chunks, true));
        });
  }

  /** Frames that were not sampled may depend on damaged bases. */
  private void addDependents(Damages damages) throws IOException {
    addDependents(
        frame -> !hasBases(frame, this::isIntact),
        (pack, chunks) -> {
          String what = chunks.size() + " chunk(s) depend on a damaged delta base";
          damages.add(PackLayout.key(pack), what, chunks);
        });
  }

  /** Finds dependent frames that cannot be read, and reports their chunks. */
  private void addDependents(FrameTest isUnreadable, BiConsumer<PackId, List<Fingerprint>> damages)
      throws IOException {
    Map<PackId, List<FrameId>> byPack = new TreeMap<>();
    FrameTest isNewLoss = frame -> isIntact(frame) && isUnreadable.test(frame);
    for (FrameId frame : index.dependentFrames(isNewLoss)) {
      if (!damagedFrames.contains(frame)) { // two segments may list it
        damagedFrames.add(frame);
        byPack.computeIfAbsent(frame.pack(), _ -> new ArrayList<>()).add(frame);
      }
    }
    for (Map.Entry<PackId, List<FrameId>> pack : byPack.entrySet()) {
      Map<FrameId, List<Fingerprint>> chunks = index.framesOf(pack.getKey());
      List<Fingerprint> affected = new ArrayList<>();
      pack.getValue().forEach(frame -> affected.addAll(chunks.getOrDefault(frame, List.of())));
      damages.accept(pack.getKey(), affected);
    }
  }

  private boolean hasBases(FrameId frame, Predicate<FrameId> isIntact) throws IOException {
    try {
      return index.mayHave(reader.bases(frame), isIntact);
    } catch (StoreException e) {
      return true; // the frame's own check reports this
    }
  }

  private boolean isAvailable(FrameId frame) {
    return !condemned.isCondemned(frame.pack());
  }

  /** Ignores condemned packs, which may be deleted at any time. */
  private boolean hasOtherPlace(Fingerprint fingerprint) throws IOException {
    return index.hasPlace(fingerprint, this::isIntact);
  }

  private boolean isIntact(FrameId frame) {
    return !damagedFrames.contains(frame) && !condemned.isCondemned(frame.pack());
  }

  /** A pack that no intact segment covers may also hold a copy. */
  private void removeIntact(Set<Fingerprint> lost, PackId id) throws IOException {
    PackFile pack = PackFile.readIfIntact(blobs, id);
    if (pack == null) {
      return; // reported already
    }
    for (var frame : pack.locateFrames().entrySet()) {
      if (!damagedFrames.contains(frame.getKey())) {
        frame.getValue().chunks().forEach(chunk -> lost.remove(chunk.fingerprint()));
      }
    }
  }
}
