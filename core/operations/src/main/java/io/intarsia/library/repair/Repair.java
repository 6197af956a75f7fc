package io.intarsia.library.repair;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Root;
import io.intarsia.library.damage.KnownDamage;
import io.intarsia.library.history.KeptRemovals;
import io.intarsia.library.maintenance.AffectedVersions;
import io.intarsia.library.maintenance.CatalogCheck;
import io.intarsia.library.maintenance.CatalogRebuild;
import io.intarsia.library.maintenance.DamagedLayers;
import io.intarsia.library.maintenance.VerifyLibrary;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.progress.Position;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.service.ManifestCopies;
import io.intarsia.library.service.SmallFiles;
import io.intarsia.library.workspace.CatchUp;
import io.intarsia.library.workspace.Hold;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.PackId;
import io.intarsia.store.SettingsFiles;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreHeader;
import io.intarsia.store.StoreHeaderCopies;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.CopiedValue;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.heal.PackParity.Outcome;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.repair.CondemnedReset;
import io.intarsia.store.repair.RebuildIndex;
import io.intarsia.store.repair.Restoration;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import io.intarsia.store.verify.LossWalk;
import io.intarsia.store.verify.StoreVerifyResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Repairs a store: verifies it, salvages intact data from damaged packs, fetches lost data from the
 * sources, rebuilds derived data, restores records and reports what is still lost. It can be rerun
 * after an interruption at any point.
 */
public final class Repair {
  private final Workspace workspace;
  private final StoreBackend location;
  private final List<Path> from;
  private final KeySource fromKeys;
  private final Progress progress;
  private final long startNanos = System.nanoTime();
  private final List<String> notes = new ArrayList<>();
  private final List<String> reindexed = new ArrayList<>();
  private final Set<PackId> absent = new HashSet<>();
  private final Set<String> lostFiles = new TreeSet<>();
  private long lost;
  private long restored;
  private boolean discardsRecords;
  private List<StoreBackend> mirrors = List.of();

  /** Repairs from these stores and image files; {@code fromKeys} unlocks encrypted stores. */
  public Repair(Workspace workspace, List<Path> from, KeySource fromKeys, Progress progress) {
    this.workspace = workspace;
    this.location = workspace.location();
    this.from = List.copyOf(from);
    this.fromKeys = fromKeys;
    this.progress = progress;
  }

  /** Adds sources that are tried last, because reading them means downloading. */
  public Repair withMirrors(List<StoreBackend> sources) {
    mirrors = List.copyOf(sources);
    return this;
  }

  /** Repairs as much as possible. An unusable source fails before anything is changed. */
  public RepairResult run() throws IOException {
    try {
      return repair();
    } catch (DamagedException e) {
      throw MirrorHint.addTo(e, workspace);
    }
  }

  /**
   * Repairs, and discards the records that have no copy in the store.
   *
   * @throws DamagedException if the store is then on hold, because it could not be checked yet
   */
  public static void discardRecords(Workspace workspace) throws IOException {
    workspace.requireWritable();
    workspace.close();
    Repair repair = new Repair(workspace, List.of(), KeySource.NONE, Progress.none());
    repair.discardsRecords = true;
    for (VerifyResult.Damage damage : repair.run().damaged()) {
      if (isHold(damage)) {
        throw new DamagedException(
            damage.file(),
            "the record has now been discarded, and the store is on hold until you run this command"
                + " a second time: "
                + Hold.ADVICE);
      }
    }
  }

  private static boolean isHold(VerifyResult.Damage damage) {
    return damage.what().equals(Hold.DAMAGE);
  }

  private RepairResult repair() throws IOException {
    notes.addAll(location.recover(!from.isEmpty() || !mirrors.isEmpty()));
    requireStore();
    try (RepairSources sources =
        RepairSources.open(workspace.directory(), from, mirrors, fromKeys)) {
      boolean mayLackChanges = location.host() != null && !tryRecoverChanges();
      var found = new VerifyLibrary(workspace, progress).check(VerifyRequest.full());
      Set<String> files = new LinkedHashSet<>();
      Set<PackId> packs = new HashSet<>();
      collectDamage(found, files, packs);
      Set<PackId> unprotected = new HashSet<>(found.unprotected());
      if (heal(packs)) {
        var remaining =
            new VerifyLibrary(workspace, progress).check(new VerifyRequest(0, false), packs);
        packs.clear();
        collectDamage(remaining, files, packs);
      }
      repairHeaderAndKeys();
      repairSettings(sources);
      if (rebuildIndex(files)) {
        // packs that depend on the repaired ones can only be verified now
        var afterRebuild = new VerifyLibrary(workspace, progress).check(VerifyRequest.full());
        collectDamage(afterRebuild, files, packs);
      }
      RecordRepair recordRepair = new RecordRepair(workspace, sources, discardsRecords, notes);
      List<String> records = recordRepair.run();
      files.addAll(records);
      if (recordRepair.hasStopped()) {
        return result(files, verifyQuickly());
      }
      rebuildCatalog(files);
      if (!records.isEmpty()) {
        rebuildIndex(new HashSet<>()); // only the versions known now may need a lost segment
      }
      try (Workspace opened = new Workspace(workspace)) {
        Store store = opened.store();
        files.addAll(
            new ServiceRepair(store, sources.copiesOf(store.header()), notes, lostFiles).run());
        restore(opened, packs, sources);
        // The final verification writes them again.
        for (String file : ManifestCopies.deleteDamaged(opened)) {
          files.add(file);
          notes.add(file + ", a copy of a version's manifests, was damaged and has been discarded");
        }
        if (mayLackChanges) {
          new LostChanges(opened, notes).recover();
        }
        notes.addAll(new OrphanedVersions(opened).recover());
        unprotected.removeAll(packs);
        if (opened.store().settings().heals()) {
          writeParity(unprotected);
        }
      }
      boolean isUnchanged =
          found.damaged().isEmpty() && files.isEmpty() && notes.isEmpty() && lost == 0;
      VerifyResult after =
          isUnchanged && KnownDamage.packs(workspace).isEmpty()
              ? new VerifyLibrary(workspace, progress).conclude(found)
              : verifyQuickly();
      if (after.damaged().stream()
          .anyMatch(each -> !isHold(each) && !DamagedLayers.includes(each))) {
        notes.addAll(
            MirrorHint.lines(workspace, mirrors.stream().map(StoreBackend::name).toList()));
      }
      return result(files, after);
    }
  }

  /** Comes before the long verification, because running VMs may need the data. */
  private boolean tryRecoverChanges() {
    try (Workspace opened = new Workspace(workspace)) {
      new LostChanges(opened, notes).recover();
      return true;
    } catch (IOException e) {
      DebugLog.retry("other damage must be repaired before lost changes", e);
      return false;
    }
  }

  private VerifyResult verifyQuickly() throws IOException {
    return new VerifyLibrary(workspace, progress).run(new VerifyRequest(0, false));
  }

  private RepairResult result(Set<String> files, VerifyResult after) {
    return new RepairResult(
        files.size(),
        lost,
        restored,
        (System.nanoTime() - startNanos) / 1e9,
        reindexed,
        notes,
        after.damaged(),
        after.damagedLeftOut(),
        List.copyOf(lostFiles),
        List.of());
  }

  /** Requires a store of a supported version. A damaged header can be restored from its copy. */
  private void requireStore() throws IOException {
    try {
      Store.header(location);
    } catch (DamagedException e) {
      return;
    }
  }

  /** Leftovers of a check-in are not damage, but may be needed. */
  private void collectDamage(StoreVerifyResult found, Set<String> files, Set<PackId> packs) {
    for (var damage : found.damaged()) {
      if (!damage.isLeftBehind()) {
        files.add(damage.file());
      }
      PackId pack = PackLayout.id(damage.file());
      if (pack != null) {
        packs.add(pack);
        if (damage.what().contains(DamagedException.MISSING)) {
          absent.add(pack);
        }
      }
    }
  }

  /** Repairs packs from their parity; false if nothing changed. */
  private boolean heal(Set<PackId> damaged) throws IOException {
    if (damaged.isEmpty()) {
      return false;
    }
    Map<String, Outcome> outcomes;
    try (Position position = new Position(progress, "healing")) {
      outcomes = new StoreParity(location).heal(damaged::contains, position);
    }
    long healed = outcomes.values().stream().filter(Outcome.HEALED::equals).count();
    if (healed > 0) {
      notes.add(healed + (healed == 1 ? " pack was" : " packs were") + " repaired from parity");
    }
    return healed > 0 || outcomes.containsValue(Outcome.DAMAGED);
  }

  /** Computes parity for intact packs, so that they can be repaired in future. */
  private void writeParity(Set<PackId> packs) throws IOException {
    if (!packs.isEmpty()) {
      try (Position position = new Position(progress, "measuring")) {
        new StoreParity(location).writeParity(packs::contains, position);
      }
      notes.add(
          packs.size()
              + (packs.size() == 1 ? " pack was" : " packs were")
              + " protected with new parity data");
    }
  }

  private void repairHeaderAndKeys() throws IOException {
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin()) {
      BlobStore raw = location.blobs(session.name());
      List<String> repaired = new ArrayList<>(StoreHeaderCopies.repair(raw, coordination));
      repaired.addAll(workspace.keys().repair(raw, coordination));
      for (String file : repaired) {
        notes.add(file + " was damaged or outdated and has been restored from its copy");
      }
    }
  }

  private void repairSettings(RepairSources sources) throws IOException {
    StoreHeader header = Store.header(location);
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      BlobStore blobs = workspace.keys().blobs(location.blobs(session.name()));
      SettingsFiles settings = new SettingsFiles(location, blobs, header);
      String restored = settings.value().repair();
      if (restored != null) {
        notes.add(restored + " was damaged or missing and has been restored from its copy");
      } else if (!settings.damages().isEmpty()
          && !restoreSettings(settings, sources.copiesOf(header))) {
        lostFiles.add(StoreFile.SETTINGS.names().getFirst());
        settings.reset();
        notes.add(
            "the settings were damaged and have been reset to the defaults; if you had raised"
                + " undelete.days, set it again before gc runs");
      }
    }
  }

  /** Older settings could reopen new images to everybody, so the copy must be current. */
  private boolean restoreSettings(SettingsFiles files, List<StoreRepairSource> copies)
      throws IOException {
    CopiedValue settings = files.value();
    String current = files.currentDigest();
    for (StoreRepairSource copy : copies) {
      Store other = copy.store();
      for (String file : StoreFile.SETTINGS.names()) {
        if (!SmallFiles.isIntact(other, other.location().blobs(), file)) {
          continue;
        }
        byte[] bytes = Blobs.readAll(other.parts().blobs(), file, settings.maxBytes());
        if (current == null
            ? FileRemains.match(location, file, other.location(), file)
            : current.equals(Inventory.digest(bytes))) {
          settings.replace(Replacement.begin(settings.blobs(), settings.key()), bytes);
          notes.add("the settings were damaged and have been restored from " + copy.name());
          return true;
        }
      }
    }
    return false;
  }

  private boolean rebuildIndex(Set<String> files) throws IOException {
    boolean damaged = files.contains(Condemned.KEY);
    if (damaged) {
      CondemnedReset.run(location, workspace.keys());
    }
    for (String file : files) {
      damaged |= file.startsWith(IndexLayout.PREFIX);
    }
    if (!damaged && isIndexIncomplete()) {
      files.add(IndexLayout.PREFIX);
      damaged = true;
    }
    if (damaged) {
      try (Position position = new Position(progress, "rebuilding the index")) {
        RebuildIndex.run(location, workspace.keys(), position);
      }
      notes.add("the index was damaged and has been rebuilt");
    }
    return damaged;
  }

  /** Whether versions need packs that are unindexed because a segment is missing. */
  private boolean isIndexIncomplete() throws IOException {
    try (AffectedVersions versions = new AffectedVersions(workspace)) {
      return versions.isIndexIncomplete();
    } catch (StoreException e) {
      return false; // verification reports the underlying damage
    }
  }

  private void rebuildCatalog(Set<String> files) throws IOException {
    if (CatalogCheck.check(workspace) == null) {
      return;
    }
    files.add(workspace.catalogName());
    try (Workspace opened = new Workspace(workspace)) {
      new CatalogRebuild(opened).run();
      notes.add("the catalog was damaged and has been rebuilt");
    } catch (StoreException e) {
      notes.add("cannot rebuild the catalog: " + e.getMessage());
    }
  }

  private void restore(Workspace workspace, Set<PackId> damaged, RepairSources sources)
      throws IOException {
    List<Root> roots;
    LossWalk walk;
    try (Restoration restoration = Restoration.begin(workspace.store(), damaged)) {
      // catch up only now that gc cannot run: the data of an earlier removed version may be gone
      CatchUp.run(workspace.catalog(), workspace.records());
      roots = workspace.catalog().roots();
      restoration.salvage();
      SpareObjects spares = new SpareObjects(workspace, sources);
      walk = restoration.walk(spares);
      List<Fingerprint> affected =
          affected(
              roots.stream().map(root -> Fingerprint.read(root.manifest(), 0)).toList(),
              walk,
              spares);
      // restored objects are readable only after they are published
      restoration.publish();
      LossWalk removed = restoration.walk(spares);
      if (!damaged.isEmpty() || !sources.list().isEmpty()) {
        affected.addAll(affected(keptRemovals(workspace), removed, spares));
        restoration.publish();
      }
      Set<Fingerprint> lostChunks = new LinkedHashSet<>(walk.lostChunks());
      lost += lostChunks.size() + walk.lostObjects().size() + restoration.foundObjects();
      Set<Fingerprint> missing = new LinkedHashSet<>(lostChunks);
      missing.addAll(removed.lostChunks());
      missing.addAll(restoration.missingBases(missing));
      search(
          workspace,
          new MissingChunks(restoration, workspace.store().fingerprints(), missing),
          affected,
          sources);
      restoration.salvageDependents();
      // What only removed versions need is not damage, so it counts only if it is found.
      long regained =
          removed.lostChunks().stream()
              .filter(chunk -> !lostChunks.contains(chunk) && restoration.has(chunk))
              .count();
      lost += regained;
      restored += regained;
      int sought = lostChunks.size();
      lostChunks.removeIf(restoration::has);
      restored += sought - lostChunks.size() + restoration.foundObjects();
      restoration.finish(lostChunks.isEmpty() && walk.lostObjects().isEmpty(), absent);
    }
    workspace.reopenStore();
    if (!walk.lostObjects().isEmpty()) {
      restored += new TreeRepair(workspace, sources, walk, progress).run(roots, reindexed);
      absent.retainAll(damaged);
      if (!absent.isEmpty()) {
        condemnAbsentUnlessNeeded(workspace);
      }
    }
  }

  private static List<Fingerprint> affected(
      List<Fingerprint> manifests, LossWalk walk, SpareObjects spares) throws IOException {
    List<Fingerprint> affected = new ArrayList<>();
    for (Fingerprint manifest : manifests) {
      spares.beginVersion(manifest);
      if (walk.walk(manifest)) {
        affected.add(manifest);
      }
    }
    return affected;
  }

  private static List<Fingerprint> keptRemovals(Workspace workspace) throws IOException {
    try {
      return new KeptRemovals(workspace).manifests();
    } catch (StoreException e) {
      DebugLog.ignored("other damage hides the removed versions", e);
      return List.of();
    }
  }

  /** Rebuilding the file trees may have replaced all that the absent packs held. */
  private void condemnAbsentUnlessNeeded(Workspace workspace) throws IOException {
    try (Restoration restoration = Restoration.begin(workspace.store(), absent)) {
      CatchUp.run(workspace.catalog(), workspace.records());
      LossWalk walk = restoration.walk(_ -> null);
      for (Root root : workspace.catalog().roots()) {
        if (walk.walk(Fingerprint.read(root.manifest(), 0))) {
          return;
        }
      }
      restoration.finish(true);
    }
    workspace.reopenStore();
  }

  private void search(
      Workspace workspace, MissingChunks wanted, List<Fingerprint> affected, RepairSources sources)
      throws IOException {
    OffsetSearch places = new OffsetSearch(workspace.objects(), wanted);
    ChunkSearch search =
        new ChunkSearch(wanted, places, workspace.store().header().chunkSize(), progress);
    if (new CacheDirectory(location.directory()).exists()) {
      try (RepairSource cache = new ReadCacheSource(workspace.store())) {
        search.searchByFingerprint(cache);
      }
    }
    for (RepairSource source : sources.list()) {
      search.searchByFingerprint(source);
    }
    if (wanted.isEmpty()) {
      return;
    }
    for (Fingerprint manifest : affected) {
      places.addOffsets(manifest);
    }
    for (RepairSource source : sources.list()) {
      search.searchOffsets(source);
    }
    for (RepairSource source : sources.list()) {
      search.searchAll(source);
    }
  }
}
