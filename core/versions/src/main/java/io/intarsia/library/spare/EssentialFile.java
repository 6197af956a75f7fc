package io.intarsia.library.spare;

import io.intarsia.store.FileTrait;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What a store has of one essential service file.
 *
 * @param entry its entry in the inventory
 * @param isDeleted whether the file is missing, and the store has recorded its deletion
 * @param isCopyTrusted false if the copy and the entry may lack the last change of a lost file
 */
public record EssentialFile(
    String path,
    StoredText original,
    StoredText copy,
    @Nullable String entry,
    boolean isDeleted,
    boolean isCopyTrusted) {

  /** Needs no lock. */
  public static EssentialFile examine(ServiceStore store, String path) throws IOException {
    Inventory inventory = new Inventory(store.blobs());
    boolean hasInventory = store.copies() == ServiceStore.Copies.MAINTAINED;
    EssentialFile found = examine(store, path, hasInventory ? inventory.entry(path) : null);
    // A concurrent deletion can look like a loss, but only once: it removes the original last.
    return hasInventory && found.damage() != null
        ? examine(store, path, inventory.entry(path))
        : found;
  }

  static EssentialFile examine(ServiceStore store, String path, @Nullable String entry)
      throws IOException {
    StoredText copy =
        store.copies() == ServiceStore.Copies.NONE
            ? StoredText.MISSING
            : StoredText.read(store.blobs(), ServicePaths.copyOf(path));
    StoredText original = StoredText.read(store.blobs(), path);
    boolean isDeleted =
        !original.exists()
            && ((Inventory.DELETED.equals(entry) && !copy.exists()) || store.hasTombstone(path));
    boolean isCopyTrusted =
        original.text() != null
            || !CloudPosition.covers(path)
            || store.positionWithOutdatedCopies() == null;
    return new EssentialFile(path, original, copy, entry, isDeleted, isCopyTrusted);
  }

  public StoreFile kind() {
    return StoreFile.require(path);
  }

  /** The current text; null if the file is deleted or has no usable copy. */
  public @Nullable String text() {
    return original.text() == null && isCopyTrusted && !isDeleted ? copy.text() : original.text();
  }

  /** The damage to the original, which includes its loss. */
  public @Nullable DamagedException damage() {
    return !original.exists() && !isDeleted && (copy.exists() || Inventory.expects(entry))
        ? new DamagedException(path, "the file is missing")
        : original.damage();
  }

  /** Whether the store has lost the original, given that a copy of the store has this file. */
  public boolean isLostIfItExisted() {
    return damage() != null || (!original.exists() && !isDeleted && kind().is(FileTrait.PERMANENT));
  }

  /** Whether the inventory shows that a text from elsewhere is the current one. */
  public boolean isCurrent(String text) {
    return isCopyTrusted && Inventory.digest(text).equals(entry);
  }

  /** Whether only the inventory knows of the file. */
  boolean hasVanished() {
    return !original.exists() && !copy.exists() && damage() != null;
  }

  /** Whether a deletion by an earlier release would look the same. */
  boolean mayBeDeleted() {
    return hasVanished() && kind().is(FileTrait.DELETED_UNRECORDED);
  }

  /** Whether the copy or the entry lags behind. A damaged copy is left for a repair to report. */
  boolean needsUpdate() {
    String text = original.text();
    return text == null
        ? isDeleted && (copy.exists() || Inventory.expects(entry))
        : needsCopy() || !isCurrent(text);
  }

  boolean needsCopy() {
    return original.text() != null && copy.damage() == null && !original.text().equals(copy.text());
  }
}
