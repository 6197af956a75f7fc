package io.intarsia.benchmarks;

import io.intarsia.catalog.CatalogChange.VersionAdded;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.store.Access;
import io.intarsia.store.Inserter;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.insert.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * Makes a store with as many versions, records and packs as years of backups leave. To be quick, it
 * checks in one disk, copies that record for all other versions, and adds tiny, unused packs.
 */
public final class AgedStore {
  private AgedStore() {}

  /** Takes the store's directory, a disk, the number of images, and the versions of each. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[0]);
    int images = Integer.parseInt(args[2]);
    int versions = Integer.parseInt(args[3]);
    try (Library library = Libraries.create(directory, 64 << 10)) {
      library.checkIn(CheckInRequest.of(Path.of(args[1]), "image1"), Progress.none());
    }
    setParity(directory, false); // it would double the size of the tiny packs
    // Handing each tiny pack to another thread would take longer than writing it.
    StoreBackend location =
        SeededStore.replace(
            StoreBackend.class,
            StoreBackend.of(directory),
            "workers",
            () -> new Workers(Runnable::run, Runnable::run));
    try (Store store = Store.open(location, Access.WRITE, KeySource.NONE)) {
      addPacks(store, images * versions - 1);
      store.commit(null, records -> addVersions(records, images, versions));
    }
    setParity(directory, true);
    try (Library library = Libraries.open(directory)) {
      for (int image = 1; image <= images; image++) {
        String name = "image" + image;
        String uuid = new UUID(0, image).toString();
        LibraryServices.of(library)
            .backups()
            .report(
                new BackupAttempt(name, uuid, "host", name, versions, null, List.of(), null, 0, 0));
      }
    }
  }

  private static void setParity(Path directory, boolean heals) throws IOException {
    try (Store store = Store.open(directory, Access.WRITE)) {
      store.change(old -> new StoreSettings(old.options(), old.gc(), true, heals));
    }
  }

  private static void addPacks(Store store, int count) throws IOException {
    Random random = new Random(4);
    byte[] chunk = new byte[64];
    try (Inserter inserter = store.inserter()) {
      for (int i = 0; i < count; i++) {
        random.nextBytes(chunk);
        inserter.putChunk(
            store.fingerprints().ofChunk(chunk, 0, chunk.length), chunk, 0, chunk.length);
        inserter.sealChunks();
      }
      inserter.seal();
    }
  }

  private static long addVersions(RecordLog records, int images, int versions) throws IOException {
    VersionRecord template = VersionRecordCodec.decode(records.read(1));
    VersionAdded first = (VersionAdded) template.change();
    for (int i = 1; i < images * versions; i++) {
      VersionId id = new VersionId(1 + i % images, 1 + i / images);
      VersionAdded added =
          new VersionAdded(
              id,
              "image" + id.imageId(),
              first.owner(),
              first.manifest(),
              first.created().plusMillis(i),
              null,
              null,
              first.sizes(),
              first.sourceFormat(),
              first.fileSystems(),
              List.of());
      byte[] payload = VersionRecordCodec.encode(VersionRecord.of(added));
      records.append(payload, VersionRecordCodec.version(payload));
    }
    return records.last();
  }
}
