package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.CopiedValue;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.inventory.StoredText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings with their spare copy and their entry in the inventory. Changes need the commit
 * lock.
 *
 * @param blobs the decrypted files
 */
public record SettingsFiles(StoreBackend location, BlobStore blobs, StoreHeader header) {
  private static final String KEY = StoreSettingsFile.KEY;
  private static final String COPY = StoreSettingsFile.COPY;

  public static SettingsFiles of(Store store) {
    return new SettingsFiles(store.location(), store.parts().blobs(), store.header());
  }

  /** Throws {@link DamagedException} if the settings are damaged, outdated or lost. */
  public StoreSettings read() throws IOException {
    boolean isExpected = entry().expectsFile();
    byte[] bytes = value().read();
    if (bytes == null && isExpected) {
      throw missing(KEY);
    }
    return bytes == null
        ? StoreSettings.first(header)
        : StoreSettingsFile.decode(KEY, bytes, header);
  }

  public List<DamagedException> damages() throws IOException {
    return entry().expectsFile() && !blobs.exists(KEY) && !blobs.exists(COPY)
        ? List.of(missing(KEY), missing(COPY))
        : value().damages();
  }

  /** The digest of the current settings, if the inventory can vouch for it. */
  public @Nullable String currentDigest() throws IOException {
    InventoryEntry entry = entry();
    return entry.hasDigest() && new Inventory(blobs).isTrusted() ? entry.digest() : null;
  }

  /** Both files. An outdated one counts as damaged. */
  public CopiedValue value() throws IOException {
    CopiedValue plain = StoreSettingsFile.files(blobs, header);
    String current = currentDigest();
    if (current == null) {
      return plain;
    }
    List<String> outdated = new ArrayList<>();
    String original = digest(KEY);
    String copy = digest(COPY);
    if (InventoryEntry.of(current).rejects(original, copy)) {
      outdated.add(KEY);
    }
    if (InventoryEntry.of(current).rejects(copy, original)) {
      outdated.add(COPY);
    }
    if (outdated.isEmpty() || !current.equals(currentDigest())) {
      return plain; // a concurrent change replaces the entry first
    }
    return new CopiedValue(
        blobs,
        KEY,
        COPY,
        plain.maxBytes(),
        (file, bytes) -> {
          plain.format().check(file, bytes);
          if (outdated.contains(file)) {
            throw new DamagedException(file, Inventory.OUTDATED);
          }
        });
  }

  void replace(Replacement begun, byte[] bytes) throws IOException {
    if (!location.keepsCopies()) {
      begun.with(bytes);
      return;
    }
    record(entry().duringWrite());
    value().replace(begun, bytes);
    record(InventoryEntry.of(Inventory.digest(bytes)));
  }

  /** Returns to the defaults. */
  public void reset() throws IOException {
    blobs.delete(COPY);
    blobs.delete(KEY);
    record(InventoryEntry.NONE);
  }

  /**
   * Brings the copy and the entry up to date. A damaged inventory is left for a repair to report.
   */
  public void update() throws IOException {
    CopiedValue value = value();
    byte[] bytes = value.read();
    if (bytes != null) {
      value.updateCopy();
      if (StoredText.read(blobs, Inventory.shardOf(KEY)).damage() == null) {
        record(InventoryEntry.of(Inventory.digest(bytes)));
      }
    }
  }

  private @Nullable String digest(String file) throws IOException {
    try {
      return Inventory.digest(Blobs.readAll(blobs, file, StoreSettingsFile.LENGTH));
    } catch (NoSuchFileException | DamagedException e) {
      return null;
    }
  }

  private boolean hasInventory() {
    return location.keepsCopies() && !location.isMirror();
  }

  private InventoryEntry entry() throws IOException {
    return hasInventory() ? new Inventory(blobs).entry(KEY) : InventoryEntry.NONE;
  }

  private void record(InventoryEntry entry) throws IOException {
    if (hasInventory()) {
      new Inventory(blobs).put(KEY, entry);
    }
  }

  private static DamagedException missing(String file) {
    return new DamagedException(file, "the file is missing");
  }
}
