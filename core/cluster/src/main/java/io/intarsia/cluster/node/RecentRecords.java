package io.intarsia.cluster.node;

import io.intarsia.cluster.database.Changes.Entry;
import io.intarsia.cluster.database.Values;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records that follow those in the {@link MirrorFile}, without a gap. They stay in memory until
 * a refresh has saved them, so callers must look here before they look in the file. Thread-safe.
 */
final class RecentRecords {
  private final MirrorFile file;
  private final NavigableMap<String, Entry> records = new TreeMap<>();

  RecentRecords(MirrorFile file) {
    this.file = file;
  }

  /** Fetches the records at least up to a key. Returns whether there were new ones. */
  boolean fetch(Values database, String wanted) throws IOException {
    boolean isChanged = false;
    for (String last = last(); last.compareTo(wanted) < 0; last = last()) {
      List<Entry> next = database.recordsAfter(last);
      if (next.isEmpty()) {
        break; // the database was restored meanwhile
      }
      add(next);
      isChanged = true;
    }
    return isChanged;
  }

  private String last() throws IOException {
    String recent = lastInMemory();
    String saved = file.lastValueKey(RecordFile.PREFIX);
    return saved != null && saved.compareTo(recent) > 0 ? saved : recent;
  }

  private synchronized String lastInMemory() {
    return records.isEmpty() ? RecordFile.PREFIX : records.lastKey();
  }

  /** The records of a transaction appear at once. */
  private synchronized void add(List<Entry> next) {
    next.forEach(entry -> records.put(entry.key(), entry));
  }

  synchronized @Nullable Entry find(String key) {
    return records.get(key);
  }

  synchronized List<String> keys() {
    return List.copyOf(records.keySet());
  }

  synchronized void forget(List<String> saved) {
    saved.forEach(records::remove);
  }
}
