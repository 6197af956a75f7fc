package io.intarsia.cluster.recovery;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.database.BlobRows;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Predicate;

/** Finds and deletes the objects that neither the database nor the recovery log needs. */
public record UnusedObjects(BlobRows rows, RecoveryLog log, Bucket bucket) {

  /** Deletes the objects whose retention has ended. */
  public void deleteExpired() throws IOException {
    while (!rows.unused().isEmpty()) {
      long timeline = log.timeline();
      List<String> unused = rows.unused();
      log.makePermanent(timeline);
      bucket.delete(unused);
      rows.forget(unused);
    }
  }

  /** Counts the objects without a row. Running writers may still register some of them. */
  public StoreBackend.Orphans countOrphans() throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    String store = log.store();
    forEachPage(
        object -> ObjectNames.isOf(store, object) || ObjectNames.isUntagged(object),
        page -> {
          for (BlobRows.Row orphan : rows.orphans(page)) {
            DebugLog.event("orphaned object: {}", orphan.object());
            sizes.accept(orphan.size());
          }
        });
    return new StoreBackend.Orphans(sizes.getCount(), sizes.getSum());
  }

  /**
   * Treats this store's orphans like the objects of deleted blobs, which outlive all running
   * writers. Returns their size in bytes.
   */
  public long retireOrphans() throws IOException {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    String store = log.store();
    forEachPage(
        object -> ObjectNames.isOf(store, object),
        page -> {
          List<BlobRows.Row> orphans = rows.orphans(page);
          if (!orphans.isEmpty()) {
            sizes.accept(rows.retire(orphans));
          }
        });
    return sizes.getSum();
  }

  /** Gives this store's orphaned packs their rows back. */
  public void adoptPacks(long session) throws IOException {
    String store = log.store();
    forEachPage(
        object -> object.startsWith(PackLayout.PREFIX) && ObjectNames.isOf(store, object),
        page -> {
          for (BlobRows.Row orphan : rows.orphans(page)) {
            String key = orphan.object().substring(0, orphan.object().lastIndexOf('.'));
            try {
              rows.insert(session, key, orphan, false);
            } catch (FileAlreadyExistsException e) {
              DebugLog.ignored("an orphan is another copy of a pack", e);
            }
          }
        });
  }

  private void forEachPage(Predicate<String> wanted, IoConsumer<List<BlobRows.Row>> pages)
      throws IOException {

    for (String folder : BlobStore.BLOB_FOLDERS) {
      bucket.list(
          folder,
          folder,
          page ->
              pages.accept(
                  page.stream()
                      .filter(listed -> wanted.test(listed.object()))
                      .map(listed -> new BlobRows.Row(listed.object(), listed.size()))
                      .toList()));
    }
  }
}
