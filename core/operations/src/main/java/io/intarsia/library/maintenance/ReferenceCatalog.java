package io.intarsia.library.maintenance;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.LowSpace;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Catalogs;
import io.intarsia.library.workspace.CatchUp;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.RecordLog;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The catalog that an earlier verification built from the records, so that the next one applies
 * only the later records. It can confirm a catalog, but only {@link CatalogCheck} reports damage.
 */
final class ReferenceCatalog {
  /** Applying fewer records is cheaper than saving the result. */
  private static final int MIN_RECORDS = 1000;

  /** The numbers of the records that have just been read. */
  private final BitSet noted = new BitSet();

  /** Their checksums, by number. */
  private long[] checksums = new long[MIN_RECORDS];

  /** Makes {@link #confirms} compare a record, without reading it again. */
  void noteRecord(byte[] payload, long number) {
    int index = Math.toIntExact(number);
    if (index >= checksums.length) {
      checksums = Arrays.copyOf(checksums, 2 * index);
    }
    checksums[index] = TwinCrc.of(payload, 0, payload.length);
    noted.set(index);
  }

  private boolean hasPayload(RecordLog records, int number, byte[] payload) throws IOException {
    return noted.get(number)
        ? checksums[number] == TwinCrc.of(payload, 0, payload.length)
        : Arrays.equals(records.read(number), payload);
  }

  /**
   * Whether the catalog is intact and agrees with the records; false if in doubt.
   *
   * @param firstRecord earlier records are assumed to be those that the catalog has applied, unless
   *     they were noted
   */
  boolean confirms(Workspace opened, long firstRecord) {
    try (Workspace workspace = new Workspace(opened)) {
      return Files.exists(file(workspace)) && compare(workspace, firstRecord);
    } catch (IOException e) {
      DebugLog.ignored("cannot compare the catalog with its reference", e);
      return false;
    }
  }

  private boolean compare(Workspace workspace, long firstRecord) throws IOException {
    Catalog catalog = workspace.intactCatalog();
    if (workspace.isCatalogInMemory()) {
      return false;
    }
    catalog.checkStructure();
    RecordLog records = workspace.records();
    try (Catalogs.Reference loaded = workspace.newReferenceCatalog()) {
      loaded.load(workspace.catalogName() + Catalogs.REFERENCE_SUFFIX);
      Catalog reference = loaded.catalog();
      long saved = reference.lastRecord();
      for (int number = 1; number <= saved; number++) {
        if (number < Math.min(firstRecord, saved) && !noted.get(number)) {
          continue;
        }
        byte[] payload = reference.record(number);
        if (payload == null || !hasPayload(records, number, payload)) {
          return false;
        }
      }
      CatchUp.run(reference, records);
      if (!loaded.matches()) {
        return false;
      }
      if (reference.lastRecord() - saved >= MIN_RECORDS) {
        save(workspace, loaded);
      }
      return true;
    }
  }

  /** A failure only slows the next verification down, so the file is not even synced. */
  static void save(Workspace workspace, Catalogs.Reference rebuilt) throws IOException {
    if (rebuilt.catalog().lastRecord() < MIN_RECORDS
        || !workspace.isWritable()
        || workspace.location().host() != null
        || workspace.location().isMirror()
        || isShortOfSpace(workspace)) {
      return;
    }
    try (var session = workspace.location().coordination().begin()) {
      String name = "tmp/" + session.name() + Catalogs.REFERENCE_SUFFIX;
      AtomicFile.replace(
          file(workspace),
          workspace.directory().resolve(name),
          draft -> {
            DirectoryOwner.createFile(draft);
            rebuilt.save(name);
          });
    } catch (IOException e) {
      DebugLog.ignored("cannot save the catalog's reference", e);
    }
  }

  private static boolean isShortOfSpace(Workspace workspace) throws IOException {
    FileStore disk = Files.getFileStore(workspace.directory());
    return LowSpace.isLow(disk.getUsableSpace(), disk.getTotalSpace());
  }

  private static Path file(Workspace workspace) throws IOException {
    return workspace.directory().resolve(workspace.catalogName() + Catalogs.REFERENCE_SUFFIX);
  }
}
