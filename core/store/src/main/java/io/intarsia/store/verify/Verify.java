package io.intarsia.store.verify;

import io.intarsia.store.PackId;
import io.intarsia.store.SettingsFiles;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreHeaderCopies;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.NoSuchStoreException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.heal.PackScan;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.record.RecordCopies;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Checks the files of a store. It works without an index, and writes only its own state. */
public final class Verify {
  private final StoreBackend location;
  private final BlobStore originals;
  private final BlobStore blobs;
  private final Fingerprints fingerprints;
  private final VerifyOptions options;
  private final StoreProgress progress;
  private final Damages damages = new Damages();
  private final FrameSet damagedFrames = new FrameSet();
  private final AtomicLong checkedBytes = new AtomicLong();
  private long allBytes;

  private Verify(
      StoreBackend location, StoreKeys keys, VerifyOptions options, StoreProgress progress) {
    this.location = location;
    this.fingerprints = keys.fingerprints();
    this.originals = location.originals().forScan();
    this.blobs = keys.blobs(originals);
    this.options = options;
    this.progress = progress;
  }

  /**
   * Checks every file of a store. Holds a session where it can, so that gc deletes nothing
   * meanwhile; check-ins are not blocked.
   *
   * @param progress receives the bytes checked; called by several threads
   * @throws io.intarsia.store.error.KeyException if the key that was used is removed meanwhile
   * @throws NoSuchStoreException if there is no store at all
   */
  public static StoreVerifyResult run(
      StoreBackend location, VerifyOptions options, StoreProgress progress) throws IOException {
    return run(location, StoreKeys.open(location, KeySource.NONE), options, progress);
  }

  public static StoreVerifyResult run(
      StoreBackend location, StoreKeys keys, VerifyOptions options, StoreProgress progress)
      throws IOException {
    return run(location, keys, options, (_, _) -> {}, progress);
  }

  /**
   * @param records receives the payload and number of each intact record that is read
   */
  public static StoreVerifyResult run(
      StoreBackend location,
      StoreKeys keys,
      VerifyOptions options,
      ObjLongConsumer<byte[]> records,
      StoreProgress progress)
      throws IOException {
    Verify verify = new Verify(location, keys, options, progress);
    verify.checkHeader(keys);
    try (Session session = beginSession(location)) {
      Condemned condemned = verify.checkCondemned();
      if (session != null) {
        session.saw(condemned.epoch());
      }
      VerifyState state = verify.loadState(session, keys);
      return verify.run(condemned, state, records);
    }
  }

  private static @Nullable Session beginSession(StoreBackend location) throws IOException {
    try {
      return location.coordination().begin();
    } catch (FileSystemException e) {
      return null; // the store is read-only
    }
  }

  private VerifyState loadState(@Nullable Session session, StoreKeys keys) throws IOException {
    String prefix = session == null ? "none" : session.name();
    BlobStore own = keys.blobs(location.blobs(prefix));
    VerifyState state = VerifyState.load(own, session != null);
    if (options.percent() >= 100 && !options.resume()) {
      state.restart();
    }
    return state;
  }

  private StoreVerifyResult run(
      Condemned condemned, VerifyState state, ObjLongConsumer<byte[]> records) throws IOException {
    FrameSample choice =
        new FrameSample(options.percent(), state.sampleStart(), options.suspects());
    boolean lacksRecordCopies = checkRecords(choice, state, records);
    List<PackId> packs = listPacks();
    packs.removeIf(condemned::isCondemned);
    SegmentCheck index = SegmentCheck.run(blobs, packs, damages, options.threads());
    Set<PackId> all = new HashSet<>(packs);
    index.packs().forEach(all::add);
    all.removeIf(condemned::isCondemned);
    checked(index.bytes());
    Condemned states = withRetiredSince(condemned);
    PackScan scan = new PackScan(originals, all::contains, options.checksParity());
    ParityCheck parity = new ParityCheck(originals, scan, options);
    try (FrameCodec codec = new FrameCodec(1);
        PackReader reader = new PackReader(blobs, codec, index::places);
        PackCheck check =
            new PackCheck(
                blobs,
                reader,
                fingerprints,
                index,
                states,
                choice,
                damages,
                damagedFrames,
                state,
                options.threads(),
                this::checked)) {
      checkAll(all, scan, check, parity, state);
      if (options.percent() >= 100) {
        state.allDone();
      } else if (options.percent() > 0) {
        state.sampled(choice.end());
      }
      parity.tryRepairs(damages);
      List<StoreVerifyResult.Damage> damaged =
          new LossCount(blobs, reader, index, states, damagedFrames).of(damages, all);
      return new StoreVerifyResult(
          check.checkedChunks(),
          checkedBytes.get(),
          check.frameBytes(),
          check.readBytes(),
          check.skippedBytes(),
          damaged,
          parity.repairable(),
          parity.unprotected(),
          lacksRecordCopies);
    }
  }

  private static void checkAll(
      Set<PackId> packs, PackScan scan, PackCheck check, ParityCheck parity, VerifyState state)
      throws IOException {
    List<PackId> ordered = new ArrayList<>(packs);
    ordered.sort(null);
    boolean done = false;
    try {
      for (PackId pack : ordered) {
        scan.reach(pack);
        check.check(pack);
        parity.check(pack);
      }
      check.await();
      done = true;
    } finally {
      if (!done) {
        state.interrupted();
      }
    }
  }

  private void checkHeader(StoreKeys keys) throws IOException {
    for (DamagedException damaged : keys.check()) {
      damages.add(damaged.file(), damaged.what());
    }
    try {
      StoreHeader header = Store.header(location);
      if (header.isEncrypted() != keys.isEncrypted()) {
        damages.add("store", "the header has an incorrect encryption flag");
      }
      checkSettings(header);
    } catch (NoSuchStoreException e) {
      if (blobs.list(PackLayout.PREFIX).isEmpty() && blobs.list(RecordFile.PREFIX).isEmpty()) {
        throw e;
      }
    } catch (StoreException e) {
      // named below, with what is wrong with its copy
    }
    for (DamagedException damaged : StoreHeaderCopies.check(location.blobs())) {
      damages.add(damaged.file(), damaged.what());
    }
  }

  private void checkSettings(StoreHeader header) throws IOException {
    try {
      for (DamagedException damaged : new SettingsFiles(location, blobs, header).damages()) {
        damages.add(damaged.file(), damaged.what());
      }
    } catch (StoreException e) {
      damages.add("settings", String.valueOf(e.getMessage()));
    }
  }

  private Condemned checkCondemned() throws IOException {
    try {
      return Condemned.read(blobs);
    } catch (StoreException e) {
      damages.add(Condemned.KEY, String.valueOf(e.getMessage()));
      return Condemned.NONE;
    }
  }

  /**
   * The pack states that match an index read after {@code before}. That index may list packs that
   * were published as retired since then. Packs condemned since then count as retired too: the
   * session keeps their files, and the index may not list the packs that replace them.
   */
  private Condemned withRetiredSince(Condemned before) throws IOException {
    Map<PackId, Byte> changes = new HashMap<>();
    try {
      for (PackId pack : Condemned.read(blobs).packs().keySet()) {
        if (before.isLive(pack)) {
          changes.put(pack, Condemned.RETIRED);
        }
      }
    } catch (StoreException e) {
      return before; // already reported, unless it was damaged just now
    }
    return before.next(changes);
  }

  /** Returns whether a record lacks its copy. */
  private boolean checkRecords(
      FrameSample sample, VerifyState state, ObjLongConsumer<byte[]> intact) throws IOException {
    List<String> keys = blobs.list(RecordFile.PREFIX);
    ObjLongConsumer<byte[]> counting =
        (payload, number) -> {
          intact.accept(payload, number);
          checkedBytes.addAndGet(payload.length); // the total is not yet known
        };
    new RecordCheck(blobs, location.keepsCopies(), damages, counting)
        .run(keys, options, sample, state);
    return location.keepsCopies() && !RecordCopies.missing(keys).isEmpty();
  }

  private List<PackId> listPacks() throws IOException {
    List<PackId> packs = new ArrayList<>();
    for (String key : blobs.list(PackLayout.PREFIX)) {
      PackId id = PackLayout.id(key);
      if (id == null) {
        damages.add(key, "invalid file name for a pack");
      } else {
        packs.add(id);
        allBytes += (long) (Blobs.sizeIfPresent(blobs, key) * options.percent() / 100);
      }
    }
    return packs;
  }

  private void checked(long bytes) {
    progress.reached(checkedBytes.addAndGet(bytes), Math.max(allBytes, checkedBytes.get()));
  }
}
