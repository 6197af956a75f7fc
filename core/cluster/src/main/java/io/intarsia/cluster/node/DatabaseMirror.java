package io.intarsia.cluster.node;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.cluster.database.BlobRows;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.Changes.Entry;
import io.intarsia.cluster.database.Changes.Mark;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.database.NodeRows.Agreement;
import io.intarsia.cluster.database.Values;
import io.intarsia.store.blob.BlobStore;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of the database's values, blob rows, nodes and shared settings, up to a minute old.
 * It is stored in a file, so that the host can start without the database. Thread-safe.
 */
final class DatabaseMirror implements Closeable {
  /** The database remembers deletions for a month. */
  private static final long MAX_OFFLINE_SECONDS = Duration.ofDays(25).toSeconds();

  private final LegacyMirrorFiles legacy;
  private final MirrorFile file;
  private final RecentRecords records;

  /** Rows that were read since the last refresh, so that an outage never takes a reader back. */
  private final Map<String, BlobRows.Row> recent = new ConcurrentHashMap<>();

  private volatile List<NodeRows.Row> nodes = List.of();
  private volatile @Nullable Agreement agreement;
  private Mark mark = Mark.NONE;

  /** Opens the mirror in the host's directory; a damaged one is fetched again. */
  DatabaseMirror(Path directory) throws IOException {
    this.legacy = new LegacyMirrorFiles(directory);
    this.file = new MirrorFile(directory.resolve("known.db"));
    this.records = new RecentRecords(file);
    read();
    if (isEmpty()) {
      importLegacyFiles();
    }
  }

  private void read() throws IOException {
    MirrorFile.State state = file.state();
    if (state != null) {
      nodes = file.nodes();
      agreement = state.agreement();
      mark = state.mark();
    }
  }

  private void importLegacyFiles() throws IOException {
    try {
      file.change(() -> legacy.read(file));
    } catch (IOException e) {
      return; // missing or damaged, so everything is fetched again
    }
    read();
    legacy.delete();
  }

  List<NodeRows.Row> nodes() {
    return nodes;
  }

  /** Updates the nodes; the next {@link #refresh} saves them. */
  void nodes(List<NodeRows.Row> now) {
    nodes = now;
  }

  /** Whether the mirror has never been filled. */
  boolean isEmpty() {
    return agreement == null;
  }

  Agreement agreement() {
    Agreement known = agreement;
    if (known == null) {
      throw new IllegalStateException("the database has never been queried");
    }
    return known;
  }

  /**
   * Fetches the nodes, and what has changed in the store. Returns whether the database may have
   * been replaced.
   */
  synchronized boolean refresh(Changes changes, NodeRows rows) throws IOException {
    Map<String, BlobRows.Row> covered = Map.copyOf(recent);
    List<String> coveredRecords = records.keys();
    Mark now = changes.mark();
    List<NodeRows.Row> nodesNow = rows.list();
    nodes = nodesNow;
    boolean isOtherDatabase = !now.copy().equals(mark.copy());
    if (isOtherDatabase) {
      if (!isEmpty()) {
        rows.offer(agreement());
      }
      changes.renumber();
      now = changes.mark();
    }
    boolean isFullReload =
        isOtherDatabase
            || now.change() < mark.change() // the database was rolled back in place
            || now.seconds() - mark.seconds() > MAX_OFFLINE_SECONDS;
    long since = isFullReload ? 0 : mark.change();
    Agreement agreementNow = rows.agreement();
    Mark reached = now;
    file.change(() -> {
      if (!isFullReload) {
        changes.gone(since, entry -> file.remove(entry.key()));
      }
      // includes keys that were deleted and recreated
      file.put("value", isFullReload, sink -> changes.values(since, sink));
      file.put("blob", isFullReload, sink -> changes.blobs(since, sink));
      file.write(nodesNow, agreementNow, reached);
    });
    covered.forEach(recent::remove);
    records.forget(coveredRecords);
    mark = reached;
    agreement = agreementNow;
    if (isFullReload) {
      legacy.delete();
    }
    return isOtherDatabase;
  }

  /**
   * Adds the rows of the recovery log, which has what was written just before the database was
   * lost.
   */
  synchronized void add(IoConsumer<Changes.Sink> log) throws IOException {
    file.change(() ->
        log.accept(row -> {
          if (row.isDeleted()) {
            file.remove(row.key());
          } else {
            file.put(
                BlobStore.isBlob(row.key()) ? "blob" : "value", false, sink -> sink.accept(row));
          }
        }));
  }

  /** A value, or null; its number is the stamp. */
  @Nullable Entry value(String key) throws IOException {
    Entry record = records.find(key);
    return record == null ? file.find("value", key) : record;
  }

  /** Adds a record and all before it. Returns whether any of them was new. */
  boolean fetchRecords(Values database, String key) throws IOException {
    return records.fetch(database, key);
  }

  void remember(String key, BlobRows.Row row) {
    recent.put(key, row);
  }

  BlobRows.@Nullable Row blob(String key) throws IOException {
    BlobRows.Row row = recent.get(key);
    Entry entry = row == null ? file.find("blob", key) : null;
    return entry == null ? row : entry.row();
  }

  /** Whether the mirror has exactly this value. */
  boolean has(String key, byte[] bytes) throws IOException {
    Entry value = value(key);
    return value != null && Arrays.equals(value.bytes(), bytes);
  }

  List<String> keys(String prefix) throws IOException {
    Set<String> keys = new TreeSet<>(recent.keySet());
    keys.addAll(records.keys());
    keys.removeIf(key -> !key.startsWith(prefix));
    keys.addAll(file.keys(prefix));
    return List.copyOf(keys);
  }

  /** The total size of the values and blobs whose keys have a prefix. */
  long bytes(String prefix) throws IOException {
    return file.bytes(prefix);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
