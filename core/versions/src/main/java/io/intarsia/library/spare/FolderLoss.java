package io.intarsia.library.spare;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.session.LocalCoordination;
import java.io.IOException;
import java.util.List;

/**
 * The loss of all service files together with the inventory, which leaves no list of what is
 * missing. Changes need the commit lock.
 */
public record FolderLoss(ServiceStore store) {
  public boolean hasOccurred() throws IOException {
    return store.entry(ServicePaths.FOLDER).expectsFile() || isEvident();
  }

  /** The inventory's marker is in another folder, and only a store with service files gets it. */
  private boolean isEvident() throws IOException {
    return store.copies() == ServiceStore.Copies.MAINTAINED
        && !store.blobs().exists(Inventory.COMPLETE)
        && store.inventory().isTrusted()
        && store.blobs().list(ServicePaths.FOLDER).isEmpty();
  }

  /** Call this before writing a service file, which would hide the loss. */
  void record() throws IOException {
    if (isEvident()) {
      store.inventory().put(ServicePaths.FOLDER, InventoryEntry.UNKNOWN);
    }
  }

  /** Replaces it with the loss of these files. */
  public void narrowTo(List<String> files) throws IOException {
    for (String file : files) {
      if (store.entry(file).equals(InventoryEntry.NONE)) {
        store.inventory().put(file, InventoryEntry.UNKNOWN);
      }
    }
    store.inventory().put(ServicePaths.FOLDER, InventoryEntry.NONE);
    if (isEvident()) {
      store.blobs().delete(LocalCoordination.INVENTORY_MARKER);
    }
  }
}
