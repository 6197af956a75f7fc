package io.intarsia.library.repair;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.workspace.StoreCatalog;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.TooNewException;
import io.intarsia.store.error.TooOldException;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.record.RecordCopies;
import io.intarsia.store.record.RecordFile;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores damaged or missing records from their spare copies, from the catalog, or from other
 * copies of the store. What none of them has is declared lost only on request, which puts the store
 * on {@link Hold}. Readable records, and records in another format version, are left unchanged.
 */
final class RecordRepair {
  /** More than this suggests a stray file or an incomplete copy, not a loss to be accepted. */
  private static final int MAX_LOST = 10_000;

  private final Workspace workspace;
  private final RepairSources sources;
  private final boolean discards;
  private final List<String> notes;
  private final List<String> written = new ArrayList<>();
  private final Map<Long, String> readErrors = new HashMap<>();
  private boolean hasStopped;

  /** Another place that has records. */
  private record Source(String name, Reader reader) {}

  @FunctionalInterface
  private interface Reader {
    /** Null if it has no intact copy. */
    byte @Nullable [] read(long number) throws IOException;
  }

  /**
   * Reports restored records and failures to {@code notes}.
   *
   * @param discards whether to discard the records that no source has
   */
  RecordRepair(Workspace workspace, RepairSources sources, boolean discards, List<String> notes) {
    this.discards = discards;
    this.workspace = workspace;
    this.sources = sources;
    this.notes = notes;
  }

  /** Returns the files that were written. */
  List<String> run() throws IOException {
    try (Workspace opened = new Workspace(workspace);
        Catalog catalog = openCatalog(opened)) {
      Store store = opened.store();
      store.requireWritable();
      List<Long> lost = restoreFromCopies(store, catalog);
      if (!lost.isEmpty()) {
        store.commit(
            null,
            records -> {
              restoreOrDiscard(opened, catalog, records, lost);
              return lost;
            });
      }
    } catch (CatalogException e) {
      return written; // the catalog check that follows reports the problem
    } catch (StoreException e) {
      notes.add("cannot restore the damaged records: " + e.getMessage());
    }
    return written;
  }

  /** Whether {@link #run} has left records missing, for the user to recover or give up. */
  boolean hasStopped() {
    return hasStopped;
  }

  /** An empty catalog stands in for one that is too damaged to open. */
  private static Catalog openCatalog(Workspace opened) throws IOException {
    try {
      return opened.openCatalog();
    } catch (CatalogDamagedException e) {
      return StoreCatalog.temporary(CatalogCipher.none());
    }
  }

  /** Repairs each record and its copy from each other. Returns the records that have neither. */
  private List<Long> restoreFromCopies(Store store, Catalog catalog) throws IOException {
    BlobRecordLog files = new BlobRecordLog(store.parts().blobs());
    RecordCopies copies = new RecordCopies(store.parts().blobs());
    List<Long> lost = new ArrayList<>();
    long applied = lastRecord(catalog);
    long last = Math.max(applied, files.last());
    while (intact(catalog::record, last + 1) != null) {
      last++; // the catalog's count is damaged
    }
    // The catalog may have any number of missing records; beyond it, the search must end.
    for (long number = 1; number <= last && lost.size() <= applied + MAX_LOST; number++) {
      long damaged = number;
      try {
        byte[] payload = files.readOriginal(number);
        if (store.location().keepsCopies() && copies.problem(number, payload) != null) {
          try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
            copies.write(number);
          }
          report(RecordFile.copyKey(number), "damaged", RecordFile.key(number));
        }
      } catch (DamagedException e) {
        byte[] copy = intact(files::readCopy, number);
        if (copy == null) {
          lost.add(number);
        } else {
          store.commit(null, records -> restore(store, records, damaged, copy, "its copy"));
        }
      } catch (TooNewException | TooOldException e) {
        // a record in another release's format is not damaged
      }
    }
    return lost;
  }

  private void restoreOrDiscard(
      Workspace opened, Catalog catalog, RecordLog records, List<Long> lost) throws IOException {
    Store store = opened.store();
    List<Source> others = new ArrayList<>(List.of(new Source("the catalog", catalog::record)));
    for (StoreRepairSource copy : sources.copiesOf(store.header())) {
      others.add(new Source(copy.name(), number -> read(copy.name(), copy.store(), number)));
    }
    List<Long> left = new ArrayList<>();
    for (long number : lost) {
      if (intact(records::read, number) == null) { // another repair may have been faster
        left.add(number);
      }
    }
    long last = Math.min(records.last(), lost.getLast() + MAX_LOST);
    for (Source source : others) {
      if (!left.isEmpty() && agrees(source, records, last)) {
        for (long number : List.copyOf(left)) {
          byte[] payload = intact(source.reader(), number);
          if (payload != null) {
            restore(store, records, number, payload, source.name());
            left.remove(Long.valueOf(number));
          }
        }
      }
    }
    if (!left.isEmpty()) {
      discard(opened, catalog, records, left);
    }
  }

  /** A mirror reports a failed download as damage, but a later attempt may succeed. */
  private byte[] read(String name, Store other, long number) throws IOException {
    try {
      return other.records().read(number);
    } catch (DamagedException e) {
      for (Throwable failure : Stream.concat(Stream.of(e), Stream.of(e.getSuppressed())).toList()) {
        if (failure.getCause() instanceof UnreadableException unreadable) {
          readErrors.put(number, name + ": " + unreadable.what());
        }
      }
      throw e;
    }
  }

  /** A diverged copy of the store, or its catalog, would bring in that copy's history. */
  private boolean agrees(Source source, RecordLog records, long last) throws IOException {
    for (long number = 1; number <= last; number++) {
      byte[] theirs = intact(source.reader(), number);
      byte[] own = theirs == null ? null : intact(records::read, number);
      if (own != null && !Arrays.equals(own, theirs)) {
        notes.add(
            "cannot restore the damaged records from %s: it conflicts with %s"
                .formatted(source.name(), RecordFile.key(number)));
        return false;
      }
    }
    return true;
  }

  private void discard(Workspace opened, Catalog catalog, RecordLog records, List<Long> lost)
      throws IOException {
    for (long number : lost) {
      if (readErrors.containsKey(number)) {
        throw new LibraryException(
            "cannot restore %s from %s; the repair has stopped, and has discarded nothing. Try again, or omit that source if the error is permanent"
                .formatted(RecordFile.key(number), readErrors.get(number)));
      }
    }
    String obstacle = null;
    if (!opened.location().keepsCopies()) {
      obstacle = "run 'intarsia repair' on another host, or restore the database";
    } else if (lost.size() > MAX_LOST) {
      obstacle = "over " + MAX_LOST + " records are missing; check the files in records/";
    } else if (lost.getFirst() <= lastRecord(catalog) && (!discards || isIntact(catalog))) {
      obstacle =
          "the catalog may still reflect its change. To give that change up, move %s out of the store and repair again"
              .formatted(opened.catalogName());
    }
    if (obstacle != null) {
      notes.add("cannot restore " + RecordFile.key(lost.getFirst()) + ": " + obstacle);
      return;
    }
    if (!discards) {
      notes.addAll(MirrorHint.forRecord(workspace, lost.getFirst()));
      hasStopped = true;
      return;
    }
    RecordAuthor author = new RecordAuthor(opened.permissions().principal().name(), opened.now());
    byte[] payload =
        VersionRecordCodec.encode(VersionRecord.of(new CatalogChange.RecordLost()).by(author));
    for (long number : lost) {
      records.restore(number, payload, VersionRecordCodec.version(payload));
      written.add(RecordFile.key(number));
      notes.add(
          RecordFile.key(number)
              + " has no intact copy, so the one change that it recorded is lost; all later changes are kept");
    }
  }

  private long restore(Store store, RecordLog records, long number, byte[] payload, String source)
      throws IOException {
    String file = RecordFile.key(number);
    String problem = store.parts().blobs().exists(file) ? "damaged" : "missing";
    records.restore(number, payload, VersionRecordCodec.version(payload));
    report(file, problem, source);
    return number;
  }

  private void report(String file, String problem, String source) {
    written.add(file);
    notes.add(file + " was " + problem + " and has been restored from " + source);
  }

  /**
   * Each row of a catalog has its own checksum, so it can be trusted even if others are damaged.
   */
  private static byte @Nullable [] intact(Reader reader, long number) throws IOException {
    try {
      return reader.read(number);
    } catch (DamagedException | TooNewException | TooOldException | CatalogDamagedException e) {
      return null;
    }
  }

  private static long lastRecord(Catalog catalog) throws CatalogException {
    try {
      return catalog.lastRecord();
    } catch (CatalogDamagedException e) {
      return 0;
    }
  }

  private static boolean isIntact(Catalog catalog) throws CatalogException {
    try {
      catalog.checkIntegrity();
      return true;
    } catch (CatalogDamagedException e) {
      return false;
    }
  }
}
