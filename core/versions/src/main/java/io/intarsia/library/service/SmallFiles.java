package io.intarsia.library.service;

import io.intarsia.library.cloud.CloudRepair;
import io.intarsia.library.spare.EssentialFile;
import io.intarsia.library.spare.FolderLoss;
import io.intarsia.library.spare.ServiceCheck;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.spare.SpareCopies;
import io.intarsia.store.FileTrait;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.StoreHeaderFile;
import io.intarsia.store.StoreSettingsFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.EncryptedFiles;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.error.TooNewException;
import io.intarsia.store.inventory.StoredText;
import io.intarsia.store.record.RecordCopies;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;

/**
 * Maintains the spare copies of a store's small files, and tells which files are intact or lost.
 */
public final class SmallFiles {
  private SmallFiles() {}

  /**
   * Adds the copies that earlier releases and interrupted commands have not written.
   *
   * @param includesRecords false saves a listing of the records
   * @return the copies of the settings and of service files that had been lost
   */
  public static List<String> completeCopies(Store store, boolean includesRecords)
      throws IOException {
    if (!store.location().keepsCopies()) {
      return List.of();
    }
    Coordination coordination = store.parts().coordination();
    try {
      store.requireWritable();
      if (includesRecords) {
        new RecordCopies(store.parts().blobs()).addMissing(coordination);
      }
      return new SpareCopies(store).update();
    } catch (DamagedException | ReadOnlyStoreException | StoreFullException e) {
      return List.of(); // the store is complete without them
    }
  }

  /** Whether a store has lost, rather than deleted, a small file that only its mirror has. */
  public static boolean isLost(Store store, String file) throws IOException {
    String original = ServicePaths.originalOf(file);
    StoreFile kind = StoreFile.of(original);
    if (kind != null && kind.isEssentialService()) {
      return EssentialFile.examine(ServiceStore.of(store), original).isLostIfItExisted();
    }
    return kind != null && kind.is(FileTrait.PERMANENT);
  }

  /**
   * Whether a copy of a store has a small file undamaged, even if its format version is unknown.
   *
   * @param raw the files of the copy, still encrypted
   */
  public static boolean isIntact(Store store, BlobStore raw, String file) throws IOException {
    BlobStore plain = store.parts().keys().blobs(raw);
    try {
      if (ServicePaths.matches(file)) {
        return StoredText.read(plain, file).text() != null;
      }
      switch (StoreFile.of(file)) {
        case HEADER -> StoreHeaderFile.read(raw, file);
        case KEYS -> EncryptedFiles.checkKeyFile(raw, file);
        case SETTINGS -> StoreSettingsFile.files(plain, store.header()).check(file);
        case CONDEMNED -> Condemned.read(plain);
        case RECORD, RECORD_COPY -> RecordFile.check(plain, file);
        case null, default -> throw new IllegalArgumentException(file + " is not a small file");
      }
      return raw.exists(file);
    } catch (TooNewException e) {
      return true;
    } catch (NoSuchFileException | StoreException | KeyException | EOFException e) {
      return false;
    }
  }

  static List<String> discardLost(Store store) throws IOException {
    store.requireWritable();
    ServiceStore files = ServiceStore.of(store);
    List<String> discarded = new ArrayList<>();
    try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
      for (DamagedException damage : ServiceCheck.of(files).damages()) {
        String file = damage.file();
        if (file.equals(ServicePaths.FOLDER)) {
          new FolderLoss(files).narrowTo(List.of());
          discarded.add(file);
        } else if (ServiceStore.isEssential(file)
            && EssentialFile.examine(files, file).text() == null) {
          CloudRepair.discard(files, file);
          discarded.add(file);
        }
      }
    }
    return discarded;
  }
}
