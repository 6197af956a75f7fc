package io.intarsia.cluster.database;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.OverlayReports;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Advisory leases on what this host uses, which show other hosts that it is alive. Nothing waits
 * for them, and they are rewritten after a database outage. Thread-safe.
 */
public final class HostLeases implements StoreHost, OverlayReports {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final long TIMEOUT_MILLIS = 2000;
  private static final Duration CLAIM_INTERVAL = Duration.ofSeconds(1);

  /** More heartbeats than a reboot can cause to be refused. */
  private static final int REFUSALS_OF_A_CLONE = 4;

  private final Database database;
  private final HostIdentity host;
  private final HostRows rows;
  private final NodeCalls calls;
  private final Journals journals;
  private final Consumer<String> warnings;

  /** Maps each path to the ID of this use, since another process may use the path next. */
  private final Map<String, Long> uses = new ConcurrentHashMap<>();

  private final Renewal renewal;

  /** Held from a measurement until it is sent, so that an older one never replaces a newer one. */
  private final Object reporting = new Object();

  private final AtomicInteger refusals = new AtomicInteger();
  private volatile @Nullable IoSupplier<List<OverlayReports.Overlay>> overlays;
  private volatile String lastRecord = "";
  private volatile boolean keepsUses;

  public HostLeases(
      Database database,
      HostIdentity host,
      NodeCalls calls,
      Journals journals,
      Consumer<String> warnings) {
    this.journals = journals;
    this.calls = calls;
    this.database = database;
    this.renewal = new Renewal(database);
    this.host = host;
    this.rows = new HostRows(database, host);
    this.warnings = warnings;
  }

  @Override
  public String id() {
    return Long.toHexString(host.id());
  }

  @Override
  public String name() {
    return host.name();
  }

  @Override
  public Coordination.Held use(String what) {
    long use = RANDOM.nextLong();
    uses.put(what, use);
    runInBackground(() -> renew(what, use));
    renewal.start("renew-uses", uses::isEmpty, this::renewAll);
    return () -> {
      uses.remove(what, use);
      if (!keepsUses) {
        runInBackground(() -> end(what, use));
      }
    };
  }

  /** Waits only briefly, so that VMs can start and stop without the database. */
  private static void runInBackground(Task work) {
    Thread thread = Thread.ofVirtual().name("host-use").start(() -> Task.attempt(work));
    Waits.untilInterrupted(() -> thread.join(TIMEOUT_MILLIS));
  }

  /** Failures are retried at the next renewal; the row of an ended use expires. */
  private void renewAll() throws IOException {
    synchronized (reporting) {
      List<OverlayReports.Overlay> all = measure();
      Map<String, Long> renewed = Map.copyOf(uses);
      HostRows.Answer answer = rows.beat(renewed, all == null ? List.of() : all, all != null);
      lastRecord = answer.lastRecord();
      for (Map.Entry<String, Long> use : renewed.entrySet()) {
        if (!keepsUses && !uses.containsKey(use.getKey())) {
          end(use.getKey(), use.getValue()); // it ended while the heartbeat was under way
        }
      }
      if (answer.isAccepted()) {
        refusals.set(0);
      } else if (refusals.incrementAndGet() == REFUSALS_OF_A_CLONE) {
        HostRows.Other other = rows.other();
        if (other != null) {
          warnings.accept(host.conflictWith(other.name()));
        }
      }
    }
  }

  /** Null if the overlays are unknown, which must not end the leases. */
  private @Nullable List<OverlayReports.Overlay> measure() {
    IoSupplier<List<OverlayReports.Overlay>> all = overlays;
    try {
      return all == null ? null : all.get();
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot measure the uncommitted writes", e);
      return null;
    }
  }

  private void renew(String what, long use) throws IOException {
    database.call(connection -> {
      if (!Long.valueOf(use).equals(uses.get(what))) {
        return 0; // the use ended while waiting for the database
      }
      return Statements.update(
          connection,
          "insert into intarsia_lock (name, token, holder, until) values (?, ?, ?, now() + "
              + Leases.VALID
              + ") on conflict (name) do update set token = excluded.token, holder ="
              + " excluded.holder, until = excluded.until",
          what,
          host.id(),
          use);
    });
  }

  private void end(String what, long use) throws IOException {
    database.update("delete from intarsia_lock where name = ? and holder = ?", what, use);
  }

  /** Uses are paths, whereas locks have plain names. Nodes always report their presence. */
  @Override
  public Set<String> present() throws IOException {
    Set<String> found = new HashSet<>();
    database
        .query(
            "select name, to_hex(token) from intarsia_lock where name like '%/%' and until >="
                + " now() union all select '', to_hex(id) from intarsia_node where until >="
                + " now()",
            row -> List.of(row.getString(1), row.getString(2)))
        .forEach(found::addAll);
    return found;
  }

  @Override
  public List<StoreNode> nodes() throws IOException {
    return new NodeRows(database).seen();
  }

  @Override
  public List<String> olderNodes(int recordVersion) throws IOException {
    return new NodeRows(database).older(recordVersion);
  }

  @Override
  public NodeCalls calls() {
    return calls;
  }

  @Override
  public Journals journals() {
    return journals;
  }

  @Override
  public void keepUses() {
    keepsUses = true;
    runInBackground(this::renewAll);
  }

  /**
   * A reboot also makes a new instance, but then the earlier one is silent, and its overlays are
   * here. Telling the two apart takes up to 20 seconds from the other instance's last heartbeat.
   */
  @Override
  public void requireUnique() throws IOException {
    HostRows.Other first = rows.other();
    if (first != null && first.hasOverlays() && !host.mayHaveBeen(first.name())) {
      throw new ClusterException(host.conflictWith(first.name()));
    }
    while (!rows.beat(Map.of(), List.of(), false).isAccepted()) {
      HostRows.Other now = rows.other();
      if (now != null && (first == null || !now.seen().equals(first.seen()))) {
        throw new ClusterException(host.conflictWith(now.name()));
      }
      Waits.await("the heartbeat of another host", () -> Thread.sleep(CLAIM_INTERVAL));
    }
  }

  @Override
  public String lastRecordSeen() {
    return lastRecord;
  }

  @Override
  public OverlayReports reports() {
    return this;
  }

  @Override
  public void sendWithHeartbeats(IoSupplier<List<OverlayReports.Overlay>> all) {
    if (overlays == null) {
      overlays = all;
      runInBackground(this::renewAll);
    }
  }

  @Override
  public void send(IoSupplier<List<OverlayReports.Overlay>> some) {
    runInBackground(() -> {
      synchronized (reporting) {
        rows.beat(Map.of(), some.get(), false);
      }
    });
  }

  @Override
  public List<OverlayReports.Report> read(List<Long> live) throws IOException {
    return rows.read(live);
  }

  @Override
  public void forget(long live) throws IOException {
    rows.forget(live);
  }
}
