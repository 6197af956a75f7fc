package io.intarsia.library.spare;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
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
 */
public record ServiceCheck(List<DamagedException> damages, List<String> outdated) {
  /** Reads all the files. Needs no lock. */
  public static ServiceCheck of(ServiceStore store) throws IOException {
    ServiceCheck check = new ServiceCheck(new ArrayList<>(), new ArrayList<>());
    Map<String, String> entries = check.readInventory(store);
    Set<String> files = new TreeSet<>(entries.keySet());
    store
        .blobs()
        .list(ServicePaths.FOLDER)
        .forEach(file -> files.add(ServicePaths.originalOf(file)));
    List<EssentialFile> vanished = new ArrayList<>();
    for (String file : files) {
      if (ServiceStore.isEssential(file)) {
        EssentialFile found = EssentialFile.examine(store, file, entries.get(file));
        if (found.damage() != null) {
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
      vanished.forEach(file -> check.outdated.add(file.path()));
    } else {
      vanished.forEach(check::addEssential);
    }
    return check;
  }

  private Map<String, String> readInventory(ServiceStore store) throws IOException {
    Map<String, String> entries = new HashMap<>();
    if (store.copies() == ServiceStore.Copies.MAINTAINED) {
      Inventory inventory = new Inventory(store.blobs());
      for (String shard : inventory.shards()) {
        add(StoredText.read(store.blobs(), shard).damage());
        entries.putAll(inventory.read(shard));
      }
    }
    return entries;
  }

  private void addEssential(EssentialFile file) {
    add(file.damage());
    add(file.copy().damage());
    if (file.needsUpdate()) {
      outdated.add(file.path());
    }
  }

  private void add(@Nullable DamagedException damage) {
    if (damage != null) {
      damages.add(damage);
    }
  }
}
