package io.intarsia.library.spare;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.CopiedValue;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.inventory.ServiceText;
import io.intarsia.store.inventory.StoredText;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes service files by path, and gives each the protection that {@link StoreFile}
 * declares. Reads need no lock; writes need the commit lock.
 *
 * @param blobs the decrypted files
 */
public record ServiceStore(BlobStore blobs, Copies copies) {
  /** What a kind of store does with spare copies. */
  public enum Copies {
    /** A cluster relies on its database and its recovery log. */
    NONE,
    /** A mirror that is read in place has copies, but no inventory. */
    READ,
    MAINTAINED
  }

  public static ServiceStore of(Store store) {
    return of(store.location(), store.parts().blobs());
  }

  public static ServiceStore of(StoreBackend location, BlobStore blobs) {
    if (!location.keepsCopies()) {
      return new ServiceStore(blobs, Copies.NONE);
    }
    return new ServiceStore(blobs, location.isMirror() ? Copies.READ : Copies.MAINTAINED);
  }

  /**
   * A file's text, taken from its spare copy if necessary; null if there is no such file.
   *
   * @throws DamagedException if the file is lost, and has no usable copy
   */
  public @Nullable String read(String file) throws IOException {
    StoredText original = StoredText.read(blobs, file);
    if (!hasCopy(file)
        || (original.text() != null && !entry(file).rejects(original.digest(), null))) {
      return original.textOrThrow();
    }
    EssentialFile found = EssentialFile.examine(this, file);
    DamagedException damage = found.damage();
    if (damage != null && found.text() == null && !found.isDeleted() && !found.mayBeDeleted()) {
      throw damage;
    }
    return found.text();
  }

  /** Whether a file exists or should exist, even if it is unreadable. */
  public boolean exists(String file) throws IOException {
    return blobs.exists(file)
        || (hasCopy(file) && EssentialFile.examine(this, file).damage() != null);
  }

  /** A number that almost certainly changes when the text does; 0 if there is none. */
  public long stamp(String file) throws IOException {
    long stamp = Blobs.stampIfPresent(blobs, file);
    return stamp == BlobStore.ABSENT && hasCopy(file) && !hasTombstone(file)
        ? Blobs.stampIfPresent(blobs, ServicePaths.copyOf(file))
        : stamp;
  }

  /** The sorted paths in a folder, including those of which only the spare copy is left. */
  public List<String> list(String folder) throws IOException {
    Set<String> files = new TreeSet<>(blobs.list(folder));
    if (hasCopy(folder + "any.json")) {
      for (String copy : blobs.list(ServicePaths.copyOf(folder))) {
        String file = ServicePaths.originalOf(copy);
        if (!files.contains(file) && !hasTombstone(file)) {
          files.add(file);
        }
      }
    }
    return files.stream().filter(ServicePaths::matches).toList();
  }

  /** Replaces a file, or deletes it if the text is null. */
  public void write(String file, @Nullable String text) throws IOException {
    write(Replacement.begin(blobs, file), text);
  }

  /**
   * Completes a replacement. Wherever it is interrupted, the inventory neither vouches for a
   * replaced text nor expects a file that was never written.
   */
  public void write(Replacement begun, @Nullable String text) throws IOException {
    String file = begun.key();
    byte[] bytes = text == null ? null : ServiceText.encode(file, text);
    new FolderLoss(this).record();
    if (copies != Copies.MAINTAINED || !hasCopy(file)) {
      begun.with(bytes);
      return;
    }
    EssentialFile before = EssentialFile.examine(this, file);
    if (!before.isIntact()
        && before.isEntryTrusted()
        && !before.entry().equals(InventoryEntry.UNKNOWN)) {
      // Without the entry, an outdated file would pass for current.
      deleteIfDamaged(ServicePaths.copyOf(file), before.copy());
      deleteIfDamaged(file, before.original());
      begun = Replacement.begin(blobs, file);
    }
    if (text == null || !before.isCurrent(text)) {
      inventory().put(file, text == null ? InventoryEntry.NONE : before.entry().duringWrite());
    }
    new CopiedValue(
            blobs, file, ServicePaths.copyOf(file), ServiceText.MAX_FILE_BYTES, ServiceText::decode)
        .replace(begun, bytes);
    if (text == null) {
      syncFolderOf(file);
    }
    inventory().put(file, EssentialFile.entryFor(file, text));
  }

  private void deleteIfDamaged(String file, StoredText found) throws IOException {
    if (found.damage() != null) {
      blobs.delete(file);
      syncFolderOf(file);
    }
  }

  private void syncFolderOf(String file) throws IOException {
    blobs.sync(file.substring(0, file.lastIndexOf('/') + 1));
  }

  public Inventory inventory() {
    return new Inventory(blobs);
  }

  InventoryEntry entry(String file) throws IOException {
    return copies == Copies.MAINTAINED ? inventory().entry(file) : InventoryEntry.NONE;
  }

  long entryStamp(String file) throws IOException {
    return copies == Copies.MAINTAINED ? Blobs.stampIfPresent(blobs, Inventory.shardOf(file)) : 0;
  }

  /** Whether a path is that of an essential service file. */
  public static boolean isEssential(String file) {
    StoreFile kind = StoreFile.of(file);
    return kind != null && kind.isEssentialService();
  }

  private boolean hasCopy(String file) {
    return copies != Copies.NONE && isEssential(file);
  }

  /** The file that marks an OpenStack image as deleted; null for other kinds. */
  public static @Nullable String tombstoneOf(String file) {
    return StoreFile.CLOUD_IMAGE.matches(file)
        ? file.replace(StoreFile.CLOUD_IMAGE.folder(), StoreFile.DELETED_CLOUD_IMAGE.folder())
        : null;
  }

  boolean hasTombstone(String file) throws IOException {
    String tombstone = tombstoneOf(file);
    return tombstone != null && exists(tombstone);
  }

  /** The cloud's position, if release 0.7.0 may have left outdated copies; otherwise null. */
  @Nullable CloudPosition positionWithOutdatedCopies() throws IOException {
    CloudPosition position =
        CloudPosition.decode(EssentialFile.examine(this, CloudPosition.FILE).text());
    return position == null || position.hasCurrentCopies() ? null : position;
  }
}
