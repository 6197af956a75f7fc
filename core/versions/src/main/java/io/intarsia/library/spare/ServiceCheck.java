package io.intarsia.library.spare;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.inventory.StoredText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of a store's service files, other than the copies of manifests, and of its inventory.
 *
 * @param damages the damaged and the lost files
 * @param outdated the essential files whose spare copies or inventory entries need an update
 * @param deleted those among them that an earlier release has deleted
 * @param provisional the files that a repair has restored from an outdated copy
 */
public record ServiceCheck(
    List<DamagedException> damages,
    List<String> outdated,
    List<String> deleted,
    List<String> provisional) {
  /** Reads all the files. Needs no lock. */
  public static ServiceCheck of(ServiceStore store) throws IOException {
    ServiceCheck check =
        new ServiceCheck(
            new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    Map<String, InventoryEntry> entries =
        store.copies() == ServiceStore.Copies.MAINTAINED
            ? store.inventory().entries(check.damages)
            : Map.of();
    if (new FolderLoss(store).hasOccurred()) {
      check.add(new DamagedException(ServicePaths.FOLDER, "its files have been lost"));
    }
    Set<String> files = new TreeSet<>(entries.keySet());
    store
        .blobs()
        .list(ServicePaths.FOLDER)
        .forEach(file -> files.add(ServicePaths.originalOf(file)));
    List<EssentialFile> vanished = new ArrayList<>();
    for (String file : files) {
      if (ServiceStore.isEssential(file)) {
        EssentialFile found =
            EssentialFile.examine(store, file, entries.getOrDefault(file, InventoryEntry.NONE));
        if (!found.isIntact()) {
          found = EssentialFile.examine(store, file); // the entry may have changed meanwhile
        }
        if (found.hasVanished()) {
          vanished.add(found);
        } else {
          check.addEssential(found);
        }
      } else if (ServicePaths.matches(file) && !StoreFile.MANIFEST_COPY.matches(file)) {
        check.add(StoredText.read(store.blobs(), file).damage());
      }
    }
    // If others have vanished too, an accident is more likely than an earlier release.
    if (vanished.stream().allMatch(EssentialFile::mayBeDeleted)) {
      vanished.forEach(file -> check.deleted.add(file.path()));
      check.outdated.addAll(check.deleted);
    } else {
      vanished.forEach(check::addEssential);
    }
    return check;
  }

  private void addEssential(EssentialFile file) {
    add(file.damage());
    add(file.copy().damage());
    if (file.entry().lostDigest() != null) {
      provisional.add(file.path());
    }
    if (file.needsCopy() || !file.currentEntry().equals(file.entry())) {
      outdated.add(file.path());
    }
  }

  private void add(@Nullable DamagedException damage) {
    if (damage != null) {
      damages.add(damage);
    }
  }
}
