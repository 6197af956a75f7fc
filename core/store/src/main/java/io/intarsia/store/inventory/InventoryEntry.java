package io.intarsia.store.inventory;

import org.jspecify.annotations.Nullable;

/**
 * What the inventory knows of one file.
 *
 * @param digest of its content; one of the constants below if there is none
 * @param lostDigest of the content that a repair has replaced with an older one
 */
public record InventoryEntry(String digest, @Nullable String lostDigest) {
  /** The file is not listed. */
  public static final InventoryEntry NONE = of("");

  /** The file was deleted on purpose. */
  public static final InventoryEntry DELETED = of("deleted");

  /** The file should exist, with any content. */
  public static final InventoryEntry UNKNOWN = of("unknown");

  public static InventoryEntry of(String digest) {
    return new InventoryEntry(digest, null);
  }

  public boolean expectsFile() {
    return !equals(NONE) && !equals(DELETED);
  }

  public boolean hasDigest() {
    return expectsFile() && !equals(UNKNOWN);
  }

  /** The entry that fits both the old and the new content while the file is being written. */
  public InventoryEntry duringWrite() {
    return expectsFile() ? UNKNOWN : NONE;
  }

  /** Whether one copy of the file matches neither this entry nor the other copy. Takes digests. */
  public boolean rejects(@Nullable String one, @Nullable String other) {
    return (hasDigest() || equals(DELETED))
        && one != null
        && !one.equals(digest)
        && !one.equals(other);
  }
}
