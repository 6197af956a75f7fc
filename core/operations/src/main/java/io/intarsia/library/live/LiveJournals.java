package io.intarsia.library.live;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecords.Preparation;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.RecordLog;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.Journals.Head;
import io.intarsia.store.session.Journals.Position;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Ties a cluster's journals to the records of their live images. A fence is lifted only under the
 * commit lock, and a takeover checks it under that lock. Thread-safe.
 */
public final class LiveJournals {
  private final Workspaces workspaces;
  private final StoreHost host;
  private final Journals journals;

  LiveJournals(Workspaces workspaces, StoreHost host, Journals journals) {
    this.workspaces = workspaces;
    this.host = host;
    this.journals = journals;
  }

  /** The stored journals. */
  public Journals stored() {
    return journals;
  }

  /** Whether every listed node and server would replay a journal in a takeover. */
  public boolean areSupported() throws IOException {
    return host.olderNodes(RecordLog.JOURNAL_VERSION).isEmpty();
  }

  /**
   * See {@link Journals#claim}.
   *
   * @param opened the live image as it was opened
   * @throws FencedException if it has been taken over or discarded since
   */
  public Head claim(LiveRecord opened, @Nullable Position known, boolean mayBeAppended)
      throws IOException {
    return workspaces.call(workspace ->
        workspace
            .store()
            .commit(
                null,
                records -> {
                  List<LiveRecord> all =
                      new LiveList(workspace, workspace.caughtUp(records)).named(_ -> true);
                  if (all.stream()
                      .noneMatch(live ->
                          live.id() == opened.id() && keptName(live).equals(keptName(opened)))) {
                    throw new FencedException(opened.name());
                  }
                  return journals.claim(opened.id(), known, mayBeAppended);
                }));
  }

  /** Each takeover gives the live image that it leaves behind another name. */
  private static String keptName(LiveRecord live) {
    return live.formerName() == null ? "" : live.name();
  }

  /** Fences the disks of a VM, unless they cannot be taken over. Returns their heads by id. */
  public Map<Long, Head> fence(List<LiveRecord> disks) throws IOException {
    host.requireUnique();
    workspaces.call(workspace ->
        workspace.read(catalog -> new TakeOver(workspace, catalog, null).requireMovable(disks)));
    return journals.fence(disks.stream().map(LiveRecord::id).toList()).stream()
        .collect(Collectors.toMap(Head::live, head -> head));
  }

  /** See {@link JournalReader#read}. */
  public void read(Head head, int firstLayer, JournalBatch.Visitor visitor) throws IOException {
    workspaces.call(workspace -> {
      new JournalReader(workspace, journals).read(head, firstLayer, visitor);
      return true;
    });
  }

  /**
   * Takes over the disks of a VM, and makes the replayed ones the bases of their new live images,
   * in one transaction.
   *
   * @param fenced the result of {@link #fence}
   */
  public void takeOver(
      List<LiveRecord> disks,
      Map<Long, Head> fenced,
      List<CutDisk> replayed,
      Preparation preparation)
      throws IOException {
    List<Head> complete = fenced.values().stream().filter(Head::isComplete).toList();
    List<MovedDisk> moved =
        disks.stream()
            .map(live ->
                new MovedDisk(live, Objects.requireNonNull(fenced.get(live.id())).diskBytes()))
            .toList();
    long ageNanos = complete.stream().mapToLong(head -> head.age().toNanos()).min().orElse(0);
    workspaces.call(workspace -> {
      IoFunction<Catalog, List<VersionRecord>> takeover =
          catalog -> {
            List<VersionRecord> records =
                new TakeOver(workspace, catalog, null).of(moved, !complete.isEmpty(), preparation);
            requireUnchanged(fenced);
            return records;
          };
      return replayed.isEmpty()
          ? workspace.commitAll(null, takeover)
          : new AutomaticCommit(workspace, replayed, System.nanoTime() - ageNanos)
              .runAfter(takeover);
    });
    fenced.keySet().forEach(this::delete);
  }

  private void requireUnchanged(Map<Long, Head> fenced) throws IOException {
    long unchanged =
        journals.heads(List.copyOf(fenced.keySet())).stream()
            .filter(now -> {
              Head before = fenced.get(now.live());
              return before != null
                  && now.isFenced()
                  && now.writer() == before.writer()
                  && now.next() == before.next();
            })
            .count();
    if (unchanged < fenced.size()) {
      throw new LibraryException(
          "the live image's host is writing to it again, so it was not taken over");
    }
  }

  /** Best effort, since gc does the same for a discarded live image. */
  void delete(long live) {
    try {
      journals.delete(live);
    } catch (IOException e) {
      DebugLog.ignored("cannot delete a journal", e);
    }
  }
}
