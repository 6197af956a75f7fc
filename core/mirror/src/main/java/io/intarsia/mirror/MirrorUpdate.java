package io.intarsia.mirror;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.KeptRemovals;
import io.intarsia.library.maintenance.VerifyLibrary;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.maintenance.VerifyResult.Kind;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.service.SmallFiles;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.mirror.RemoteWriter.Mode;
import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.heal.PackParity;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.inventory.StoredText;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a mirror equal to a snapshot. The order of the steps keeps it restorable at every moment;
 * see docs/internals/formats/mirror.md.
 */
final class MirrorUpdate {
  /** Damage of these kinds leaves the store's metadata usable. */
  private static final Set<Kind> DATA = EnumSet.of(Kind.CHUNK, Kind.OBJECT, Kind.PACK);

  private final Workspace workspace;
  private final Snapshot snapshot;
  private final MirrorState before;
  private final RemoteWriter writer;
  private final CheckpointUpload checkpoint;
  private final MirrorDamage damage;
  private final Progress progress;
  private final Set<String> neededData = new HashSet<>();
  private final Map<String, Long> copied = new TreeMap<>();
  private final Map<String, Long> unconfirmed = new TreeMap<>();

  /** Immutable files that the mirror has with other content, although the size may be right. */
  private final Set<String> different = new HashSet<>();

  private List<String> missingMetadata = List.of();
  private Set<PackId> damagedInStore = Set.of();
  private Set<String> sampledPacks = Set.of();
  private final Map<String, DamagedException> damagedFiles = new HashMap<>();
  private long deletedFiles;

  /** Re-encryption has given a pack of the snapshot a new name. */
  static final class PackReplacedException extends LibraryException {
    private static final long serialVersionUID = 1L;

    PackReplacedException() {
      super("packs were replaced in the store during the update");
    }
  }

  MirrorUpdate(
      Workspace workspace, MirrorState before, Claim claim, MirrorDamage damage, Progress progress)
      throws IOException {
    this.workspace = workspace;
    this.snapshot = before.snapshot();
    this.before = before;
    this.writer = new RemoteWriter(before, claim, progress);
    this.checkpoint = new CheckpointUpload(before, workspace.store(), writer, progress);
    this.damage = damage;
    this.progress = progress;
    snapshot
        .packs()
        .keySet()
        .forEach(pack -> neededData.addAll(List.of(pack, Layout.parityOf(pack))));
  }

  /**
   * @param suspects files that are already known to differ from the store's
   * @param sampled packs to verify in the store, with their parity, even if they need no upload
   * @param begun the deletions of other updates
   */
  MirrorResult run(
      Ancestry ancestry, List<String> suspects, List<String> sampled, List<Deletion> begun)
      throws IOException {
    sampledPacks = Set.copyOf(sampled);
    checkpoint.check(/* downloads= */ !sampled.isEmpty());
    findDifferences(suspects);
    missingMetadata = missing(snapshot.metadata());
    List<String> packs = missing(snapshot.packs());
    VerifyLibrary.Findings found = verify(Stream.concat(packs.stream(), sampled.stream()).toList());
    damagedInStore = found.damagedPacks();
    List<String> intactPacks = Layout.select(packs, pack -> !isDamagedInStore(pack));
    boolean isIntact = found.result().damaged().isEmpty() && intactPacks.equals(packs);
    if (isIntact && !snapshot.hasAllPacks()) {
      throw new PackReplacedException();
    }
    ancestry.requireNoOtherChanges(Layout.select(different, before::isSampled));

    try {
      isIntact &= uploadAll(intactPacks);
    } catch (PackReplacedException | Claim.LostException e) {
      throw e;
    } catch (LibraryException e) {
      throw isIntact ? withSpaceHint(e) : e;
    }
    Map<String, Long> checkpointFiles = checkpoint.run();
    if (!copied.isEmpty()) {
      writer.awaitWriteBack(copied);
    }
    if (isIntact) {
      prune();
    }
    writer.finish(
        begun.stream()
            .filter(deletion -> deletion.isSettledFor(workspace.directory()))
            .map(Deletion::name)
            .toList());
    List<String> repaired = damage.among(copied.keySet());
    copied.putAll(checkpointFiles);
    long bytes = copied.values().stream().mapToLong(Long::longValue).sum();
    return new MirrorResult(copied.size(), bytes, deletedFiles, !isIntact, repaired, 0, 0);
  }

  /** Whether the mirror has a file of the snapshot after {@link #run}. */
  boolean holds(String file) {
    return before.has(file) || copied.containsKey(file);
  }

  private boolean isNeeded(String file) {
    return snapshot.metadata().containsKey(file) || neededData.contains(file);
  }

  /** Whether {@link #run} left an intact checkpoint that makes a record or its copy redundant. */
  boolean isInCheckpoint(String file) {
    return checkpoint.covers(file);
  }

  /** Whether a file is a pack whose copy in the store {@link #run} found to be damaged. */
  boolean isDamagedInStore(String file) {
    return Layout.isPack(file) && damagedInStore.contains(StoreParity.pack(file));
  }

  private void findDifferences(List<String> suspects) throws IOException {
    different.addAll(suspects);
    if (damage.isReencrypted()) {
      different.addAll(
          Layout.select(
              snapshot.metadata().keySet(),
              file -> Differences.isResealed(file) && before.has(file)));
    } else {
      different.addAll(Differences.in(before, checkpoint::covers));
      before.sample(Layout.select(different, Differences::isResealed));
    }
  }

  /** Returns whether all service files are intact. */
  private boolean uploadAll(List<String> packs) throws IOException {
    if (!before.isMirror()) {
      uploadLastRecord("unfinished");
    }
    uploadChanged(Layout.HEADERS::contains);
    uploadChanged(Layout.KEYS::contains);
    uploadPacks(packs);
    List<String> segments = Layout.select(missingMetadata, Layout::isSegment);
    upload(Layout.select(segments, before::has), Mode.REPLACE);
    upload(Layout.select(segments, file -> !before.has(file)), Mode.ADD);
    reviveCondemnedPacks();
    boolean isIntact = uploadRecordsAndManifestCopies();
    isIntact &= uploadServiceFiles();
    confirmUploads();
    uploadLastRecord(Long.toString(before.ownLastRecord()));
    requireNoForeignRecords();
    return isIntact;
  }

  /** Earlier releases take no claim, so only their records show that they are at work. */
  private void requireNoForeignRecords() throws IOException {
    List<String> records = new ArrayList<>(List.of(RecordFile.key(before.ownLastRecord() + 1)));
    missingMetadata.stream()
        .filter(file -> Layout.isRecord(file) && !before.has(file))
        .limit(1)
        .forEach(records::add);
    Comparison found = Comparison.of(before.remote(), snapshot, records, null, Progress.none());
    if (found.same().size() + found.absent().size() < records.size()) {
      throw Claim.LostException.takenOver(before.remote());
    }
  }

  /** The mirror's previous writer may have condemned packs that this store needs. */
  private void reviveCondemnedPacks() throws IOException {
    Condemned theirs = damage.condemned();
    if (theirs != null) {
      List<PackId> revived =
          snapshot.packs().keySet().stream()
              .map(pack -> Objects.requireNonNull(StoreParity.pack(pack)))
              .filter(theirs::isCondemned)
              .toList();
      if (!revived.isEmpty()) {
        uploadCondemned(theirs.without(revived));
      }
    }
  }

  private void uploadCondemned(Condemned list) throws IOException {
    Path directory = before.samples().resolve("changed");
    DirectoryOwner.createDirectories(directory.resolve("tmp"));
    list.write(workspace.store().parts().keys().blobs(StoreBackend.of(directory).blobs()));
    writer.upload(directory, List.of(Condemned.KEY), Mode.REPLACE, Progress.none());
  }

  /** rclone's exit status does not distinguish a full destination from other failures. */
  private LibraryException withSpaceHint(LibraryException failure) {
    long freedBytes =
        snapshot.freed(before.files().keySet()).stream()
            .mapToLong(file -> before.files().getOrDefault(file, 0L))
            .sum();
    return freedBytes <= 0
        ? failure
        : new LibraryException(
            "%s; the mirror keeps %s of freed data until an upload has finished, so if the destination is full, see docs/guides/mirror.md"
                .formatted(failure.getMessage(), SizeText.of(freedBytes)),
            failure);
  }

  /** The files that the mirror lacks, or has with another size or content. */
  private List<String> missing(Map<String, Long> sizes) {
    return Layout.select(sizes.keySet(), file -> !hasIntact(file, sizes.getOrDefault(file, 0L)));
  }

  private boolean hasIntact(String file, long bytes) {
    return before.hasSize(file, bytes) && !different.contains(file);
  }

  /** Checks the metadata, that every version is complete, and all data in these packs. */
  private VerifyLibrary.Findings verify(List<String> packs) throws IOException {
    Set<PackId> ids =
        packs.stream()
            .map(pack -> Objects.requireNonNull(StoreParity.pack(pack)))
            .collect(Collectors.toSet());
    try (Workspace own = new Workspace(workspace)) {
      VerifyLibrary.Findings found =
          new VerifyLibrary(own, progress).quickWith(ids, firstRecordToVerify());
      for (VerifyResult.Damage each : found.result().damaged()) {
        if (!DATA.contains(each.kind())) {
          throw needsRepair(each.file(), each.file() + ": " + each.what());
        }
        if (Layout.isService(each.file())) {
          damagedFiles.put(each.file(), new DamagedException(each.file(), each.what()));
        }
      }
      return found;
    }
  }

  /** Damage to an old record cannot reach a mirror that already has it. */
  private long firstRecordToVerify() {
    return Layout.select(missingMetadata, Layout::isRecordOrCopy).stream()
        .mapToLong(RecordFile::numberOfEither)
        .reduce(Math.max(1, snapshot.lastRecord() - Snapshot.RECENT_RECORDS), Math::min);
  }

  static LibraryException needsRepair(String file, String damage) {
    String advice =
        file.startsWith(RecordFile.PREFIX) || Layout.isService(file) || Layout.isSettings(file)
            ? "if you have a mirror, run 'intarsia repair --from REMOTE'; otherwise run 'intarsia"
                + " repair'"
            : "run 'intarsia repair'";
    return new LibraryException(
        "the store is damaged (%s), so the mirror was left unchanged; %s"
            .formatted(damage, advice));
  }

  private void uploadPacks(List<String> packs) throws IOException {
    Path store = workspace.directory();
    Map<String, Long> files = intactParity();
    packs.forEach(pack -> files.put(pack, snapshot.packs().getOrDefault(pack, 0L)));
    progress.begin("uploading", files.values().stream().mapToLong(Long::longValue).sum());
    try {
      writer.upload(store, Layout.select(files.keySet(), before::has), Mode.REPLACE, progress);
      writer.addData(store, Layout.select(files.keySet(), file -> !before.has(file)), progress);
    } catch (LibraryException e) {
      requirePresent(packs);
      throw e;
    } finally {
      progress.end();
    }
    requirePresent(packs);
    copied.putAll(files);
    unconfirmed.putAll(files);
    confirmUploads();
  }

  /** The parity files that the mirror needs and the store has intact, with their sizes. */
  private Map<String, Long> intactParity() throws IOException {
    Path store = workspace.directory();
    BlobStore raw = workspace.location().blobs();
    Map<String, Long> files = new TreeMap<>();
    List<String> unusable = new ArrayList<>();
    for (String pack : snapshot.packs().keySet()) {
      String parity = Layout.parityOf(pack);
      long bytes = store.resolve(parity).toFile().length();
      boolean isNeeded = !hasIntact(parity, bytes);
      if (bytes == 0 || !(isNeeded || sampledPacks.contains(pack))) {
        continue;
      }
      if (!PackParity.isProtected(raw, pack, true)) {
        if (Files.exists(store.resolve(pack))) {
          unusable.add(parity);
        }
      } else if (isNeeded) {
        files.put(parity, bytes);
      }
    }
    if (!unusable.isEmpty()) {
      progress.note(
          "skipped the store's damaged parity (%s); run 'intarsia repair'"
              .formatted(MirrorResult.names(unusable)));
    }
    return files;
  }

  private void requirePresent(List<String> packs) throws PackReplacedException {
    for (String pack : packs) {
      if (!Files.exists(workspace.directory().resolve(pack))) {
        throw new PackReplacedException();
      }
    }
  }

  private void confirmUploads() throws IOException {
    writer.requireArrived(unconfirmed);
    unconfirmed.clear();
  }

  /** Returns whether all copies of manifests are intact. */
  private boolean uploadRecordsAndManifestCopies() throws IOException {
    boolean isIntact = uploadIntact(Layout.select(missingMetadata, Layout::isManifestCopy));
    List<String> records = Layout.select(missingMetadata, Layout::isRecord);
    List<String> copies = Layout.select(missingMetadata, Layout::isRecordCopy);
    checkpoint.withdrawIfItCovers(records);
    // The records that reveal re-encryption go last, so that the next update notices it too.
    List<String> ends = before.endRecords();
    // A record may be missing while it is replaced, so its copy comes first.
    Predicate<String> isOld =
        copy -> before.has(copy) || before.has(RecordFile.key(RecordFile.numberOfEither(copy)));
    upload(Layout.select(copies, isOld), Mode.REPLACE);
    upload(Layout.select(records, file -> before.has(file) && !ends.contains(file)), Mode.REPLACE);
    upload(Layout.select(records, ends::contains), Mode.REPLACE);
    List<String> added = Layout.select(records, file -> !before.has(file));
    if (!added.isEmpty()) {
      requireNoForeignRecords();
    }
    // A gap would hide the records before it from a plain copy of the mirror.
    upload(added, ends.isEmpty() ? Mode.ADD : Mode.ADD_IN_ORDER);
    upload(Layout.select(copies, isOld.negate()), Mode.ADD);
    return isIntact;
  }

  /** Lets a restore tell a complete mirror from one that is unfinished or has lost records. */
  private void uploadLastRecord(String text) throws IOException {
    Files.writeString(snapshot.directory().resolve(Layout.LAST_RECORD), text + "\n");
    writer.upload(
        snapshot.directory(), changed(List.of(Layout.LAST_RECORD)), Mode.REPLACE, Progress.none());
  }

  /** Returns whether all of them are intact. */
  private boolean uploadServiceFiles() throws IOException {
    return uploadIntact(
        changed(
            Layout.select(
                snapshot.metadata().keySet(),
                file ->
                    (Layout.isService(file) && Layout.isMutable(file))
                        || Layout.isSettings(file))));
  }

  /** Skips damaged service files, and returns whether there were none. */
  private boolean uploadIntact(List<String> changed) throws IOException {
    Store store = workspace.store();
    BlobStore plain = store.parts().keys().blobs(StoreBackend.of(snapshot.directory()).blobs());
    List<String> intact = new ArrayList<>();
    for (String file : changed) {
      DamagedException found =
          Layout.isService(file) ? StoredText.read(plain, file).damage() : null;
      if (found == null) {
        found = damagedFiles.get(file); // an outdated file has a valid checksum
      }
      if (found == null) {
        intact.add(file);
      } else {
        progress.note("skipped a damaged file: " + found.getMessage());
      }
    }
    upload(intact, Mode.REPLACE);
    return intact.size() == changed.size();
  }

  /** Deletes what the store no longer needs. No step leaves the index with a missing pack. */
  private void prune() throws IOException {
    List<String> unneeded = Layout.select(before.files().keySet(), file -> !isNeeded(file));
    if (unneeded.stream().anyMatch(Layout::isPack) && removedVersionsLackData()) {
      progress.note(
          "the mirror keeps freed data while a removed version that is damaged can be undeleted;"
              + " 'intarsia remove --purge' gives that version up");
      unneeded = Layout.select(unneeded, Layout::isService);
    } else {
      delete(Layout.select(unneeded, Layout::isSegment));
      uploadChanged(StoreFile.CONDEMNED::matches);
    }
    if (unneeded.contains(Condemned.KEY) && !Condemned.NONE.equals(damage.condemned())) {
      uploadCondemned(Condemned.NONE); // a delayed deletion could hit the next writer's list
    }
    List<String> disposable = Layout.select(withoutLost(unneeded), MirrorUpdate::isDisposable);
    // A spare copy without its original would look like a loss.
    delete(Layout.select(disposable, StoreFile.SERVICE_COPY::matches));
    delete(Layout.select(disposable, file -> !StoreFile.SERVICE_COPY.matches(file)));
  }

  /** The mirror may then have the only copy, in a pack that only its old segments list. */
  private boolean removedVersionsLackData() throws IOException {
    try (Workspace own = new Workspace(workspace)) {
      return new KeptRemovals(own).lackData();
    }
  }

  private List<String> withoutLost(List<String> unneeded) throws IOException {
    Store store = workspace.store();
    List<String> deleted = new ArrayList<>();
    for (String file : unneeded) {
      if (Layout.isWithheld(file, store)) {
        deleted.add(file);
      } else if (SmallFiles.isLost(store, file)) {
        progress.note(
            "the store has lost %s; the mirror keeps it. %s"
                .formatted(
                    file,
                    Layout.isService(file)
                        ? "Run 'intarsia repair --from REMOTE'"
                        : "You can copy it back with rclone"));
      } else if (!ServiceStore.isEssential(file) || !store.parts().blobs().exists(file)) {
        deleted.add(file); // otherwise it was restored after the snapshot
      }
    }
    return deleted;
  }

  private static boolean isDisposable(String file) {
    return Layout.isPack(file)
        || Layout.isParity(file)
        || Layout.isDerived(file)
        || Layout.isService(file);
  }

  private List<String> changed(List<String> sampled) throws IOException {
    List<String> changed = new ArrayList<>();
    for (String file : sampled) {
      if (!before.hasSame(file)) {
        changed.add(file);
      }
    }
    return changed;
  }

  /** One at a time, so that a file and its spare copy are never both in flux. */
  private void uploadChanged(Predicate<String> kind) throws IOException {
    upload(changed(Layout.select(snapshot.metadata().keySet(), kind)), Mode.REPLACE_IN_ORDER);
  }

  private void upload(List<String> metadata, Mode mode) throws IOException {
    writer.upload(snapshot.directoryWith(metadata), metadata, mode, Progress.none());
    for (String file : metadata) {
      long bytes = snapshot.metadata().getOrDefault(file, 0L);
      copied.put(file, bytes);
      unconfirmed.put(file, bytes);
    }
  }

  private void delete(List<String> files) throws IOException {
    writer.delete(files);
    deletedFiles += files.size();
  }
}
