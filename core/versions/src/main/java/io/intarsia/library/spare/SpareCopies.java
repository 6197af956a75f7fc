package io.intarsia.library.spare;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.SettingsFiles;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.inventory.StoredText;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the spare copies and inventory entries that earlier releases and interrupted commands have
 * left missing or outdated. The caller must not hold the commit lock.
 */
public final class SpareCopies {
  private final Store store;
  private final ServiceStore files;
  private final Coordination coordination;
  private final List<String> rewritten = new ArrayList<>();

  public SpareCopies(Store store) {
    this.store = store;
    this.coordination = store.parts().coordination();
    this.files = ServiceStore.of(store);
  }

  /** Updates a store whose inventory is incomplete or untrusted. Otherwise costs two lookups. */
  public void updateOnce() throws IOException {
    if (files.copies() == ServiceStore.Copies.MAINTAINED
        && (!files.blobs().exists(Inventory.COMPLETE) || canGainTrust())) {
      update();
    }
  }

  /** Returns the spare copies that had been lost. */
  public List<String> update() throws IOException {
    if (files.copies() != ServiceStore.Copies.MAINTAINED) {
      return List.of();
    }
    ServiceCheck check = ServiceCheck.of(files);
    for (var shard : byShard(check).entrySet()) {
      // One shard at a time, so that the first update of a large store does not block commits.
      try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
        update(shard.getKey(), shard.getValue(), check);
      }
    }
    try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      new FolderLoss(files).record();
      updateSettings();
      trustCloudCopies();
      createEmpty(Inventory.COMPLETE);
      trustInventory();
    }
    return rewritten;
  }

  private void update(String shard, List<String> outdated, ServiceCheck check) throws IOException {
    boolean awaitsRepair = StoredText.read(files.blobs(), shard).damage() != null;
    files
        .inventory()
        .change(
            shard,
            entries -> {
              for (String path : outdated) {
                EssentialFile file =
                    EssentialFile.examine(
                        files, path, entries.getOrDefault(path, InventoryEntry.NONE));
                updateCopy(file);
                if (!awaitsRepair) {
                  boolean isDeleted = file.mayBeDeleted() && check.deleted().contains(path);
                  entries.put(path, isDeleted ? InventoryEntry.DELETED : file.currentEntry());
                }
              }
            });
  }

  private void updateSettings() throws IOException {
    SettingsFiles settings = SettingsFiles.of(store);
    String copy = StoreFile.SETTINGS.names().getLast();
    if (settings.currentDigest() != null && !files.blobs().exists(copy)) {
      rewritten.add(copy);
    }
    settings.update();
  }

  private boolean canGainTrust() throws IOException {
    return !files.inventory().isTrusted() && !coordination.hasEarlierRelease();
  }

  /** Checks again under the lock, because an earlier release may have run meanwhile. */
  private void trustInventory() throws IOException {
    if (canGainTrust()
        && !files.blobs().list(ServicePaths.FOLDER).isEmpty()
        && ServiceCheck.of(files).outdated().isEmpty()) {
      createEmpty(LocalCoordination.INVENTORY_MARKER);
      if (coordination.hasEarlierRelease()) { // it started too early to see the marker
        files.blobs().delete(LocalCoordination.INVENTORY_MARKER);
      }
    }
  }

  private void createEmpty(String file) throws IOException {
    if (!files.blobs().exists(file)) {
      Blobs.writeLosable(store.location().blobs(UUID.randomUUID().toString()), file, new byte[0]);
    }
  }

  private static Map<String, List<String>> byShard(ServiceCheck check) {
    return check.outdated().stream().collect(Collectors.groupingBy(Inventory::shardOf));
  }

  private void updateCopy(EssentialFile file) throws IOException {
    String copy = ServicePaths.copyOf(file.path());
    if (file.needsCopy()) {
      files.blobs().delete(copy); // on a full disk, no copy is better than an outdated one
      files.write(copy, file.text());
      if (file.hasKnownDigest() && !file.isDeleted()) {
        rewritten.add(copy);
      }
    }
  }

  /** Checks again under the lock, because release 0.7.0 may still be running. */
  private void trustCloudCopies() throws IOException {
    CloudPosition position = files.positionWithOutdatedCopies();
    if (position != null) {
      ServiceCheck check = ServiceCheck.of(files);
      if (Stream.concat(
              check.outdated().stream(), check.damages().stream().map(DamagedException::file))
          .noneMatch(CloudPosition::covers)) {
        files.write(CloudPosition.FILE, new CloudPosition(position.record(), true).encode());
      }
    }
  }
}
