package io.intarsia.live;

import io.intarsia.library.live.LiveJournals;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of a live image's flushed writes in a cluster.
 *
 * @param kind {@code cluster} if they are journaled, {@code local} if they are only on its host, or
 *     {@code pending} while an older node delays the journal
 * @param journalBytes null if it has no journal that a takeover could replay
 * @param flushWaitSeconds the longest wait of a flush in the last five minutes
 * @param isJournalInDoubt whether the database has restarted or failed over since the host last
 *     confirmed the journal
 */
public record LiveDurability(
    String kind, @Nullable Long journalBytes, long flushWaitSeconds, boolean isJournalInDoubt) {
  /** Asks once for all their heads. The result has those that are in a cluster, by id. */
  static Map<Long, LiveDurability> of(LiveRecords records, List<LiveRecord> images)
      throws IOException {
    LiveJournals journals = records.journals();
    StoreHost host = records.host();
    Map<Long, LiveDurability> found = new HashMap<>();
    if (journals == null || host == null || !host.isConnected()) {
      return found;
    }
    Map<Long, Journals.Head> heads = new HashMap<>();
    journals
        .stored()
        .heads(images.stream().map(LiveRecord::id).toList())
        .forEach(head -> heads.put(head.live(), head));
    String unbegun = null;
    for (LiveRecord live : images) {
      Journals.Head head = heads.get(live.id());
      long waitSeconds = head == null ? 0 : head.flushWait().toSeconds();
      if (live.home() == null || live.home().isLocal()) {
        found.put(live.id(), new LiveDurability("local", null, 0, false));
      } else if (head != null && head.isComplete()) {
        found.put(
            live.id(), new LiveDurability("cluster", head.bytes(), waitSeconds, head.isInDoubt()));
      } else {
        if (unbegun == null) {
          unbegun = journals.areSupported() ? "cluster" : "pending";
        }
        found.put(live.id(), new LiveDurability(unbegun, null, waitSeconds, false));
      }
    }
    return found;
  }
}
