package io.intarsia.library.repair;

import io.intarsia.library.cloud.CloudRepair;
import io.intarsia.library.service.SmallFiles;
import io.intarsia.library.spare.EssentialFile;
import io.intarsia.library.spare.FolderLoss;
import io.intarsia.library.spare.ServiceCheck;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.FileRole;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.inventory.StoredText;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Repairs service files according to their roles. An essential file is restored only from a copy
 * that is known to be current, because an older one could bring back a revoked permission.
 */
final class ServiceRepair {
  private final Store store;
  private final ServiceStore files;
  private final List<StoreRepairSource> sources;
  private final List<String> notes;
  private final Set<String> lostFiles;

  /** An intact copy, which may be outdated. */
  private record Candidate(String source, String text, boolean isCurrent) {}

  /**
   * @param sources copies of this store
   * @param lostFiles receives the files whose content is not recovered in full
   */
  ServiceRepair(
      Store store, List<StoreRepairSource> sources, List<String> notes, Set<String> lostFiles) {
    this.store = store;
    this.files = ServiceStore.of(store);
    this.sources = sources;
    this.notes = notes;
    this.lostFiles = lostFiles;
  }

  /** Returns the files that were damaged or missing. */
  Set<String> run() throws IOException {
    store.requireWritable();
    Set<String> damaged = new TreeSet<>(lostWithoutTrace());
    ServiceCheck check = ServiceCheck.of(files);
    check.damages().forEach(damage -> damaged.add(damage.file()));
    // In this order, the mark of a deleted image is restored before the image is considered.
    for (String file :
        damaged.stream().map(ServicePaths::originalOf).distinct().sorted().toList()) {
      if (ServiceStore.isEssential(file)) {
        repairEssential(EssentialFile.examine(files, file));
      } else if (file.equals(ServicePaths.FOLDER)) {
        lostFiles.add(file);
      } else {
        discard(file);
      }
    }
    for (String file : check.provisional()) {
      if (restoreLatest(EssentialFile.examine(files, file))) {
        damaged.add(file);
      }
    }
    return damaged;
  }

  /** The files that were lost before the store had an inventory, or together with it. */
  private List<String> lostWithoutTrace() throws IOException {
    FolderLoss folder = new FolderLoss(files);
    boolean isAllLost = folder.hasOccurred();
    List<String> lost = new ArrayList<>();
    for (StoreRepairSource source : sources) {
      for (String file : source.store().parts().blobs().list(ServicePaths.FOLDER)) {
        if (ServiceStore.isEssential(file)
            && !files.exists(file)
            && (isAllLost || SmallFiles.isLost(store, file))) {
          lost.add(file);
        }
      }
    }
    if (isAllLost && !sources.isEmpty()) {
      try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
        folder.narrowTo(lost);
      }
    }
    return lost;
  }

  /** Completes an earlier repair that had only an outdated copy. */
  private boolean restoreLatest(EssentialFile file) throws IOException {
    for (Candidate found : candidates(file)) {
      if (file.isCurrent(String.valueOf(file.text()))
          && Inventory.digest(found.text()).equals(file.entry().lostDigest())) {
        replace(
            file, found.text(), null, "has had its latest content restored from " + found.source());
        return true;
      }
    }
    return false;
  }

  private void discard(String file) throws IOException {
    try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
      if (StoredText.read(files.blobs(), file).damage() != null) {
        files.write(file, null);
      }
    }
    if (StoreFile.require(file).role() == FileRole.REBUILDABLE) {
      notes.add(file + " was damaged and will be rebuilt");
    } else {
      lostFiles.add(file);
      notes.add(file + ", a temporary file, was damaged and has been discarded");
    }
  }

  private void repairEssential(EssentialFile file) throws IOException {
    if (!file.isLostIfItExisted()) {
      replace(
          file,
          file.text(),
          file.entry().lostDigest(),
          file.isDeleted()
              ? "had been deleted, and its leftover has been removed"
              : "has had its spare copy brought up to date");
      return;
    }
    Candidate best = bestCopy(file);
    if (best != null && best.isCurrent()) {
      replace(
          file,
          best.text(),
          file.entry().lostDigest(),
          "was damaged or missing and has been restored from " + best.source());
    } else if (CloudRepair.isRebuilt(file.kind())
        && (!file.hasKnownDigest() || !sources.isEmpty())) {
      // Otherwise a mirror may still have the exact file.
      replace(file, null, null, "was damaged or missing and will be rebuilt");
    } else {
      lostFiles.add(file.path());
      repairPartly(file, best);
    }
  }

  private void repairPartly(EssentialFile file, @Nullable Candidate outdated) throws IOException {
    if (outdated == null) {
      notes.add(file.path() + " has no intact copy");
      return;
    }
    String safe = CloudRepair.withoutAccess(file.kind(), outdated.text());
    if (safe == null) {
      notes.add(
          "%s was not restored from %s, which may be outdated and could bring back what has been removed since. To accept that risk, copy it and %s from a mirror into the store"
              .formatted(file.path(), outdated.source(), ServicePaths.copyOf(file.path())));
    } else {
      replace(
          file,
          safe,
          file.hasKnownDigest() ? file.entry().digest() : null,
          "has been restored from %s, which may be outdated. Unless it is deleted, the OpenStack image is now private. If you have a newer mirror, repair from it before you update it; otherwise check its properties and status, and share it again"
              .formatted(outdated.source()));
    }
  }

  private @Nullable Candidate bestCopy(EssentialFile file) throws IOException {
    String text = file.text();
    if (text != null) {
      return new Candidate("its copy", text, true);
    }
    List<Candidate> found = candidates(file);
    return found.stream()
        .filter(Candidate::isCurrent)
        .findFirst()
        .orElse(found.isEmpty() ? null : found.getFirst());
  }

  private List<Candidate> candidates(EssentialFile file) throws IOException {
    List<Candidate> found = new ArrayList<>();
    addCandidate(found, file, "its copy", store, ServicePaths.copyOf(file.path()));
    for (StoreRepairSource source : sources) {
      for (String path : List.of(file.path(), ServicePaths.copyOf(file.path()))) {
        addCandidate(found, file, source.name(), source.store(), path);
      }
    }
    return found;
  }

  private void addCandidate(
      List<Candidate> found, EssentialFile file, String name, Store source, String path)
      throws IOException {
    String text = StoredText.read(source.parts().blobs(), path).text();
    if (text != null) {
      boolean isCurrent =
          file.hasKnownDigest()
              ? file.isCurrent(text)
              : FileRemains.match(store.location(), file.path(), source.location(), path);
      found.add(new Candidate(name, text, isCurrent));
    }
  }

  /** Copies are downloaded without the lock, so another process may have changed the file since. */
  private void replace(
      EssentialFile before, @Nullable String text, @Nullable String lostDigest, String note)
      throws IOException {
    try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
      EssentialFile now = EssentialFile.examine(files, before.path());
      if (Objects.equals(now.text(), before.text())
          && now.isLostIfItExisted() == before.isLostIfItExisted()) {
        files.write(before.path(), text);
        if (text != null && lostDigest != null) {
          files
              .inventory()
              .put(before.path(), new InventoryEntry(Inventory.digest(text), lostDigest));
        }
        notes.add(before.path() + " " + note);
      }
    }
  }
}
