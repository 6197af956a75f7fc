package io.intarsia.store;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreExistsException;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;

/** Initializes a store in an empty location. */
final class StoreCreation {
  private StoreCreation() {}

  static void plain(StoreBackend location, StoreOptions options) throws IOException {
    create(location, new StoreHeader(StoreHeader.randomId(), options, false), StoreKeys::discard);
  }

  /** Creates an encrypted store whose initial key is {@code first}. */
  static KeyChanges.Created encrypted(StoreBackend location, StoreOptions options, Secret first)
      throws IOException {
    first.requireSound();
    StoreHeader header = new StoreHeader(StoreHeader.randomId(), options, true);
    KeyChanges.Created[] created = new KeyChanges.Created[1];
    create(
        location,
        header,
        raw ->
            created[0] =
                KeyChanges.create(
                    raw, location.directory().getFileSystem(), header.idBytes(), first));
    return created[0];
  }

  /** The header is written last: it makes the directory a store. */
  private static void create(
      StoreBackend location, StoreHeader header, IoConsumer<BlobStore> preparation)
      throws IOException {
    location.prepare();
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      BlobStore blobs = location.blobs(session.name());
      if (blobs.exists(StoreHeaderFile.KEY) || blobs.exists(StoreHeaderFile.COPY)) {
        throw new StoreExistsException(location.directory());
      }
      location.reserve().restore();
      preparation.accept(blobs);
      StoreHeaderFile.write(blobs, header);
    }
  }
}
