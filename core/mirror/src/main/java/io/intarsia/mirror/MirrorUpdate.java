package io.intarsia.mirror;

import io.intarsia.bytes.SizeText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.maintenance.VerifyLibrary;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.maintenance.VerifyResult.Kind;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.mirror.Remote.Mode;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.heal.PackParity;
import io.intarsia.store.heal.StoreParity;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Makes a mirror equal to a snapshot. The order of the steps keeps it restorable at every moment;
 * see docs/internals/formats/mirror.md.
 */
final class MirrorUpdate {
  /** Damage of these kinds leaves the store's metadata usable. */
  private static final Set<Kind> DATA = EnumSet.of(Kind.CHUNK, Kind.OBJECT, Kind.PACK);

  /** No command deletes these, so a store that lacks one has lost it. */
  private static final String PERMANENT = "settings|service/(accounts|tokens|backups/..)\\.json";

  private final Workspace workspace;
  private final Snapshot snapshot;
  private final MirrorState before;
  private final Remote remote;
  private final Progress progress;
  private final Set<String> needed = new HashSet<>();
  private final Map<String, Long> copied = new TreeMap<>();
  private long deletedFiles;

  /** Re-encryption has given a pack of the snapshot a new name. */
  static final class PackReplacedException extends LibraryException {
    private static final long serialVersionUID = 1L;

    PackReplacedException() {
      super("packs were replaced in the store during the update");
    }
  }

  MirrorUpdate(Workspace workspace, Snapshot snapshot, MirrorState before, Progress progress) {
    this.workspace = workspace;
    this.snapshot = snapshot;
    this.before = before;
    this.remote = before.remote();
    this.progress = progress;
    needed.addAll(snapshot.metadata().keySet());
    snapshot.packs().keySet().forEach(pack -> needed.addAll(List.of(pack, Layout.parityOf(pack))));
  }

  MirrorResult run() throws IOException {
    List<String> packs = missing(snapshot.packs(), _ -> true);
    VerifyLibrary.Findings found = verify(packs);
    List<String> intactPacks =
        Layout.select(packs, pack -> !found.damagedPacks().contains(StoreParity.pack(pack)));
    boolean isIntact = found.result().damaged().isEmpty() && intactPacks.equals(packs);
    if (isIntact && !snapshot.hasAllPacks()) {
      throw new PackReplacedException();
    }

    if (isIntact && before.files().containsKey(Layout.INCOMING + "/")) {
      // The remains of an upload that filled the destination may leave no room for this one.
      remote.deleteIncoming(MirrorState.DEPTH, this::isFreed);
    }
    try {
      isIntact &= uploadAll(intactPacks);
    } catch (LibraryException e) {
      throw isIntact && !(e instanceof PackReplacedException) ? withSpaceHint(e) : e;
    }
    if (isIntact) {
      prune();
    }
    remote.cleanUp();
    long bytes = copied.values().stream().mapToLong(Long::longValue).sum();
    return new MirrorResult(copied.size(), bytes, deletedFiles, !isIntact);
  }

  /** Returns whether all service files are intact. */
  private boolean uploadAll(List<String> packs) throws IOException {
    if (!before.hasHeader()) {
      uploadLastRecord("unfinished");
    }
    uploadChanged(Layout.HEADERS::contains);
    uploadChanged(Layout.KEYS::contains);
    uploadPacks(packs);
    upload(missing(snapshot.metadata(), Layout::isSegment), Mode.ADD);
    boolean isIntact = uploadRecordsAndManifestCopies();
    isIntact &= uploadServiceFiles();
    verifyUploaded();
    List<String> records = snapshot.records();
    uploadLastRecord(Long.toString(records.isEmpty() ? 0 : RecordFile.number(records.getLast())));
    return isIntact;
  }

  /** Whether a file is a pack that the store no longer needs, or the parity of one. */
  private boolean isFreed(String file) {
    return (Layout.isPack(file) || Layout.isParity(file)) && !needed.contains(file);
  }

  /** rclone's exit status does not tell a full destination from other failures. */
  private LibraryException withSpaceHint(LibraryException failure) {
    long freedBytes =
        before.files().entrySet().stream()
            .filter(file -> isFreed(file.getKey()))
            .mapToLong(Map.Entry::getValue)
            .sum();
    return freedBytes <= 0
        ? failure
        : new LibraryException(
            "%s; the mirror keeps %s of freed data until an upload has finished, so if the destination is full, see docs/guides/mirror.md"
                .formatted(failure.getMessage(), SizeText.of(freedBytes)),
            failure);
  }

  /** The files that the mirror lacks, or has with another size. */
  private List<String> missing(Map<String, Long> sizes, Predicate<String> kind) {
    return Layout.select(
        sizes.keySet(), kind.and(file -> !before.hasSize(file, sizes.getOrDefault(file, 0L))));
  }

  /** Checks the metadata, that every version is complete, and all data that is to be uploaded. */
  private VerifyLibrary.Findings verify(List<String> packs) throws IOException {
    Set<PackId> ids =
        packs.stream()
            .map(pack -> Objects.requireNonNull(StoreParity.pack(pack)))
            .collect(Collectors.toSet());
    try (Workspace own = new Workspace(workspace)) {
      VerifyLibrary.Findings found = new VerifyLibrary(own, progress).quickWith(ids);
      for (VerifyResult.Damage damage : found.result().damaged()) {
        if (!DATA.contains(damage.kind())) {
          throw needsRepair(damage.file() + ": " + damage.what());
        }
      }
      return found;
    }
  }

  static LibraryException needsRepair(String damage) {
    return new LibraryException(
        "the store is damaged (%s), so the mirror was left unchanged; run 'intarsia repair'"
            .formatted(damage));
  }

  private void uploadPacks(List<String> packs) throws IOException {
    Path store = workspace.directory();
    BlobStore raw = workspace.location().blobs();
    Map<String, Long> files = new TreeMap<>();
    for (String pack : snapshot.packs().keySet()) {
      String parity = Layout.parityOf(pack);
      long bytes = store.resolve(parity).toFile().length();
      if (bytes > 0 && !before.hasSize(parity, bytes) && PackParity.isProtected(raw, pack, true)) {
        files.put(parity, bytes);
      }
    }
    packs.forEach(pack -> files.put(pack, snapshot.packs().getOrDefault(pack, 0L)));
    progress.begin("uploading", files.values().stream().mapToLong(Long::longValue).sum());
    try {
      remote.upload(store, List.copyOf(files.keySet()), Mode.ADD, progress);
    } catch (LibraryException e) {
      requirePresent(packs);
      throw e;
    } finally {
      progress.end();
    }
    requirePresent(packs);
    copied.putAll(files);
    verifyUploaded();
  }

  private void requirePresent(List<String> packs) throws PackReplacedException {
    for (String pack : packs) {
      if (!Files.exists(workspace.directory().resolve(pack))) {
        throw new PackReplacedException();
      }
    }
  }

  /** rclone reports success even if its configuration made it skip files. */
  private void verifyUploaded() throws IOException {
    Map<String, Long> listing = copied.isEmpty() ? Map.of() : remote.list(MirrorState.DEPTH);
    for (Map.Entry<String, Long> file : copied.entrySet()) {
      if (!file.getValue().equals(listing.get(file.getKey()))) {
        throw new LibraryException(
            "%s did not arrive in %s; check rclone's configuration"
                .formatted(file.getKey(), remote));
      }
    }
  }

  /** Both kinds of file change only by re-encryption. Returns whether all copies are intact. */
  private boolean uploadRecordsAndManifestCopies() throws IOException {
    List<String> old = Layout.select(snapshot.records(), before.files()::containsKey);
    List<String> added =
        Layout.select(snapshot.records(), file -> !before.files().containsKey(file));
    Set<String> sampled = new HashSet<>(before.lastRecords());
    sampled.add(RecordFile.key(1));
    List<String> changed = changed(Layout.select(old, sampled::contains));
    // Re-encryption changes all records. The samples go last, so that an interruption is noticed.
    boolean isReencrypted = !changed.isEmpty() && workspace.store().header().isEncrypted();
    boolean isIntact =
        uploadIntact(
            isReencrypted
                ? Layout.select(snapshot.metadata().keySet(), Layout::isManifestCopy)
                : missing(snapshot.metadata(), Layout::isManifestCopy));
    Set<String> truncated = Set.copyOf(missing(snapshot.metadata(), Layout::isRecord));
    upload(
        Layout.select(
            old, file -> !sampled.contains(file) && (isReencrypted || truncated.contains(file))),
        Mode.REPLACE);
    upload(changed, Mode.REPLACE);
    // A gap would hide the records before it from a plain copy of the mirror.
    upload(added, old.isEmpty() ? Mode.REPLACE : Mode.IN_ORDER);
    return isIntact;
  }

  /** Lets a restore tell a complete mirror from one that is unfinished or has lost records. */
  private void uploadLastRecord(String text) throws IOException {
    Files.writeString(snapshot.directory().resolve(Layout.LAST_RECORD), text + "\n");
    remote.upload(
        snapshot.directory(), changed(List.of(Layout.LAST_RECORD)), Mode.IN_ORDER, Progress.none());
  }

  /** Returns whether all of them are intact. */
  private boolean uploadServiceFiles() throws IOException {
    return uploadIntact(
        changed(
            Layout.select(
                snapshot.metadata().keySet(),
                file ->
                    (Layout.isService(file) && Layout.isMutable(file))
                        || file.equals(Layout.SETTINGS))));
  }

  /** Skips damaged service files, and returns whether there were none. */
  private boolean uploadIntact(List<String> changed) throws IOException {
    List<String> intact = new ArrayList<>();
    for (String file : changed) {
      try {
        if (Layout.isService(file)) {
          ServiceFiles.read(workspace, file.replaceAll("^service/|\\.json$", ""));
        }
        intact.add(file);
      } catch (DamagedException e) {
        progress.note("skipped a damaged file: " + e.getMessage());
      }
    }
    upload(intact, Mode.REPLACE);
    return intact.size() == changed.size();
  }

  /** Deletes what the store no longer needs. No step leaves the index with a missing pack. */
  private void prune() throws IOException {
    List<String> unneeded = Layout.select(before.files().keySet(), file -> !needed.contains(file));
    for (String lost : Layout.select(unneeded, file -> file.matches(PERMANENT))) {
      progress.note(
          "the store has lost %s; the mirror keeps it, and you can copy it back with rclone"
              .formatted(lost));
    }
    delete(Layout.select(unneeded, Layout::isSegment));
    uploadChanged(Layout.CONDEMNED::equals);
    delete(Layout.select(unneeded, MirrorUpdate::isDisposable));
  }

  private static boolean isDisposable(String file) {
    return Layout.isPack(file)
        || Layout.isParity(file)
        || Layout.isDerived(file)
        || file.equals(Layout.CONDEMNED)
        || (Layout.isService(file) && !file.matches(PERMANENT));
  }

  private List<String> changed(List<String> sampled) throws IOException {
    List<String> changed = new ArrayList<>();
    for (String file : sampled) {
      if (!before.hasSame(file, snapshot)) {
        changed.add(file);
      }
    }
    return changed;
  }

  /** One at a time, so that a file and its spare copy are never both in flux. */
  private void uploadChanged(Predicate<String> kind) throws IOException {
    upload(changed(Layout.select(snapshot.metadata().keySet(), kind)), Mode.IN_ORDER);
  }

  private void upload(List<String> metadata, Mode mode) throws IOException {
    remote.upload(snapshot.directory(), metadata, mode, Progress.none());
    metadata.forEach(file -> copied.put(file, snapshot.metadata().getOrDefault(file, 0L)));
  }

  private void delete(List<String> files) throws IOException {
    remote.delete(files);
    deletedFiles += files.size();
  }
}
