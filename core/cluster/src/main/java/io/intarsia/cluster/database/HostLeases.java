package io.intarsia.cluster.database;

import io.intarsia.bytes.work.Waits;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Advisory leases on what this host uses, which show other hosts that it is alive. Nothing waits
 * for them, and they are rewritten after a database outage. Thread-safe.
 */
public final class HostLeases implements StoreHost {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final long TIMEOUT_MILLIS = 2000;

  private final Database database;
  private final long id;
  private final String name;

  /** Maps each path to the ID of this use, since another process may use the path next. */
  private final Map<String, Long> uses = new ConcurrentHashMap<>();

  private final Renewal renewal = new Renewal();

  public HostLeases(Database database, long id, String name) {
    this.database = database;
    this.id = id;
    this.name = name;
  }

  @Override
  public String id() {
    return Long.toHexString(id);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Coordination.Held use(String what) {
    long use = RANDOM.nextLong();
    uses.put(what, use);
    runInBackground(() -> renew(what, use));
    renewal.start("renew-uses", uses::isEmpty, this::renewAll);
    return () -> {
      uses.remove(what, use);
      runInBackground(() -> end(what, use));
    };
  }

  /** Waits only briefly, so that VMs can start and stop without the database. */
  private static void runInBackground(Task work) {
    Thread thread = Thread.ofVirtual().name("host-use").start(() -> Task.attempt(work));
    Waits.untilInterrupted(() -> thread.join(TIMEOUT_MILLIS));
  }

  /** Failures are retried at the next renewal; the row of an ended use expires. */
  private void renewAll() {
    uses.forEach((what, use) -> Task.attempt(() -> renew(what, use)));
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
          id,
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
}
