package io.intarsia.library.spare;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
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
  /** An empty file, written after the first complete update. */
  private static final String COMPLETE = StoreFile.INVENTORY.folder() + "complete";

  private final Store store;
  private final ServiceStore files;

  public SpareCopies(Store store) {
    this.store = store;
    this.files = ServiceStore.of(store);
  }

  /** Updates a store that was never updated. For any other, this costs one lookup. */
  public void updateOnce() throws IOException {
    if (files.copies() == ServiceStore.Copies.MAINTAINED && !files.blobs().exists(COMPLETE)) {
      update();
    }
  }

  public void update() throws IOException {
    if (files.copies() != ServiceStore.Copies.MAINTAINED) {
      return;
    }
    Coordination coordination = store.parts().coordination();
    for (var shard : byShard(ServiceCheck.of(files)).entrySet()) {
      // One shard at a time, so that the first update of a large store does not block commits.
      try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
        update(shard.getKey(), shard.getValue());
      }
    }
    try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      trustCloudCopies();
      if (!files.blobs().exists(COMPLETE)) {
        Blobs.writeLosable(
            store.location().blobs(UUID.randomUUID().toString()), COMPLETE, new byte[0]);
      }
    }
  }

  private void update(String shard, List<String> outdated) throws IOException {
    boolean awaitsRepair = StoredText.read(files.blobs(), shard).damage() != null;
    new Inventory(files.blobs())
        .change(
            shard,
            entries -> {
              for (String path : outdated) {
                EssentialFile file = EssentialFile.examine(files, path, entries.get(path));
                updateCopy(file);
                if (!awaitsRepair && (file.needsUpdate() || file.mayBeDeleted())) {
                  entries.compute(path, (_, _) -> Inventory.entryFor(path, file.text()));
                }
              }
            });
  }

  private static Map<String, List<String>> byShard(ServiceCheck check) {
    return check.outdated().stream().collect(Collectors.groupingBy(Inventory::shardOf));
  }

  private void updateCopy(EssentialFile file) throws IOException {
    String copy = ServicePaths.copyOf(file.path());
    if (file.isDeleted() || file.needsCopy()) {
      files.blobs().delete(copy); // on a full disk, no copy is better than an outdated one
      files.write(copy, file.text());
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
