package io.intarsia.library.spare;

import io.intarsia.store.FileTrait;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.inventory.StoredText;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a store has of one essential service file. An outdated original or copy counts as damaged.
 *
 * @param isEntryTrusted false if an earlier release may have changed the file without its entry
 * @param isDeleted whether the store has recorded the file's deletion
 * @param isCopyTrusted false if the copy may lack the last change of a lost file
 */
public record EssentialFile(
    String path,
    StoredText original,
    StoredText copy,
    InventoryEntry entry,
    boolean isEntryTrusted,
    boolean isDeleted,
    boolean isCopyTrusted) {

  /** Needs no lock. */
  public static EssentialFile examine(ServiceStore store, String path) throws IOException {
    while (true) {
      long stamp = store.entryStamp(path);
      EssentialFile found = examine(store, path, store.entry(path));
      // A concurrent change can look like damage, but it replaces the entry first.
      if (found.isIntact() || stamp == store.entryStamp(path)) {
        return found;
      }
    }
  }

  static EssentialFile examine(ServiceStore store, String path, InventoryEntry entry)
      throws IOException {
    String copyPath = ServicePaths.copyOf(path);
    StoredText copy =
        store.copies() == ServiceStore.Copies.NONE
            ? StoredText.MISSING
            : StoredText.read(store.blobs(), copyPath);
    StoredText original = StoredText.read(store.blobs(), path);
    boolean isTrusted = !entry.equals(InventoryEntry.NONE) && store.inventory().isTrusted();
    if (isTrusted) {
      String originalDigest = original.digest();
      String copyDigest = copy.digest();
      original = entry.rejects(originalDigest, copyDigest) ? outdated(path) : original;
      copy = entry.rejects(copyDigest, originalDigest) ? outdated(copyPath) : copy;
    }
    boolean isAbsent = isTrusted ? original.text() == null : !original.exists() && !copy.exists();
    boolean isDeleted =
        (isAbsent && entry.equals(InventoryEntry.DELETED))
            || (!original.exists() && store.hasTombstone(path));
    boolean isCopyTrusted =
        original.text() != null
            || !CloudPosition.covers(path)
            || store.positionWithOutdatedCopies() == null;
    return new EssentialFile(path, original, copy, entry, isTrusted, isDeleted, isCopyTrusted);
  }

  private static StoredText outdated(String path) {
    return new StoredText(null, new DamagedException(path, Inventory.OUTDATED));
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
    return !original.exists() && !isDeleted && (copy.exists() || entry.expectsFile())
        ? new DamagedException(path, "the file is missing")
        : original.damage();
  }

  boolean isIntact() {
    return damage() == null && copy.damage() == null;
  }

  /** Whether the store has lost the original, given that a copy of the store has this file. */
  public boolean isLostIfItExisted() {
    return !isDeleted
        && (damage() != null || (!original.exists() && kind().is(FileTrait.PERMANENT)));
  }

  /** Whether the inventory can identify the current text. */
  public boolean hasKnownDigest() {
    return isEntryTrusted && isCopyTrusted && entry.hasDigest();
  }

  /** Whether the inventory shows that a text from elsewhere is the current one. */
  public boolean isCurrent(String text) {
    return hasKnownDigest() && Inventory.digest(text).equals(entry.digest());
  }

  /** Whether only the inventory knows of the file. */
  boolean hasVanished() {
    return !original.exists() && !copy.exists() && damage() != null;
  }

  /** Whether an earlier release may have deleted the file. */
  boolean mayBeDeleted() {
    return hasVanished() && !isEntryTrusted && kind().is(FileTrait.DELETED_UNRECORDED);
  }

  /** The entry that the file should have. */
  InventoryEntry currentEntry() {
    String text = text();
    if (text == null && !isDeleted) {
      return isEntryTrusted || damage() == null ? entry : InventoryEntry.UNKNOWN;
    }
    InventoryEntry current = entryFor(path, text);
    return current.digest().equals(entry.digest()) ? entry : current;
  }

  /** The entry for a file with this text, or for its deletion. */
  static InventoryEntry entryFor(String path, @Nullable String text) {
    if (text != null) {
      return InventoryEntry.of(Inventory.digest(text));
    }
    StoreFile kind = StoreFile.require(path);
    return kind.is(FileTrait.PERMANENT) || kind.is(FileTrait.DELETED_UNRECORDED)
        ? InventoryEntry.DELETED
        : InventoryEntry.NONE;
  }

  /** Whether the copy lags behind. A damaged copy is left for a repair to report. */
  boolean needsCopy() {
    return (isDeleted || original.text() != null)
        && copy.damage() == null
        && !Objects.equals(original.text(), copy.text());
  }
}
