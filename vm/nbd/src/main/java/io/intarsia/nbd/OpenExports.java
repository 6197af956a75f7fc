package io.intarsia.nbd;

import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The disks that clients have open. Each is opened once, whatever the number of its clients. A
 * client that reconnects gets the disk that it had, or an error.
 */
final class OpenExports {
  private final Exports exports;
  private final @Nullable ClientRecords records;
  private final Consumer<String> log;
  private final Map<Sharing, Shared> open = new HashMap<>();

  private final Set<Sharing> opening = new HashSet<>();

  /** A refused client keeps retrying; log it only once. */
  private String logged = "";

  /** Clients share a disk, but not with those that were refused before they connected. */
  record Sharing(Exports.Disk disk, int refusals) {}

  /**
   * One connection's use of an export.
   *
   * @param key null if the server records no clients
   * @param writer null if the export has no write lock
   */
  record Handle(
      Export export,
      Sharing sharing,
      ClientRecords.@Nullable Key key,
      WriteLock.@Nullable Client writer) {}

  OpenExports(Exports exports, @Nullable ClientRecords records, Consumer<String> log) {
    this.exports = exports;
    this.records = records;
    this.log = log;
  }

  private static final class Shared {
    final Export export;

    /** The first client. */
    final String client;

    int users = 1;

    Shared(Export export, String client) {
      this.export = export;
      this.client = client;
    }
  }

  List<String> names() throws IOException {
    return exports.names();
  }

  /** Acquires an export (empty name: the only one) for a client, which must {@link #release} it. */
  Handle acquire(String name, ClientChannel wire) throws IOException {
    if (records == null) {
      Sharing sharing = new Sharing(exports.resolve(name), 0);
      return new Handle(share(name, sharing, wire.client()), sharing, null, null);
    }
    return acquire(records, new ClientRecords.Key(wire.peer(), name), wire.client());
  }

  private Handle acquire(ClientRecords records, ClientRecords.Key key, String client)
      throws IOException {
    boolean isReconnecting = records.diskId(key) != null;
    if (!isReconnecting) {
      exports.prepare(key.name());
    }
    Sharing sharing = assign(records, key);
    Handle handle;
    try {
      Export export = share(key.name(), sharing, client);
      WriteLock lock = export.lock();
      Consumer<String> onRefusal =
          reason -> {
            records.refuse(key);
            log.accept(export.name() + ": " + reason + "; if they are to share it, use --shared");
          };
      handle =
          new Handle(
              export,
              sharing,
              key,
              lock == null ? null : lock.join(key.peer(), isReconnecting, onRefusal));
    } catch (IOException | RuntimeException e) {
      records.disconnect(key, Disconnect.REQUESTED);
      throw e;
    }
    if (records.isRefused(key)) { // meanwhile, together with the other clients of the disk
      release(handle, Disconnect.REQUESTED);
      throw refusal(records, key);
    }
    return handle;
  }

  private synchronized IOException refusal(ClientRecords records, ClientRecords.Key key) {
    String problem = "this client has lost its claim to '%s' to another VM".formatted(key.name());
    logOnce("refused a client: " + problem, records, key);
    return new IOException(problem);
  }

  private synchronized Sharing assign(ClientRecords records, ClientRecords.Key key)
      throws IOException {
    if (records.isRefused(key)) {
      throw refusal(records, key);
    }
    String id = records.diskId(key);
    Exports.Disk disk = id == null ? exports.resolve(key.name()) : exports.find(key.name(), id);
    if (disk == null) {
      String problem =
          "the disk that this client had as '%s' was removed or is no longer exported"
              .formatted(key.name());
      logOnce("refused a client: " + problem, records, key);
      throw new IOException(problem);
    }
    if (id != null && !isCurrent(key.name(), disk)) {
      logOnce(
          "a client of '%s' keeps its earlier disk, %s".formatted(key.name(), disk.name()),
          records,
          key);
    }
    return new Sharing(disk, records.connect(key, disk.id()));
  }

  private boolean isCurrent(String name, Exports.Disk disk) {
    try {
      return name.equals(disk.name()) || exports.resolve(name).name().equals(disk.name());
    } catch (IOException e) {
      return false;
    }
  }

  private void logOnce(String event, ClientRecords records, ClientRecords.Key key) {
    String advice =
        key.peer().process().isEmpty()
            ? "stop all clients of that export on %s, and delete %s"
                .formatted(
                    key.peer().isLocal() ? "this host" : key.peer().host(), records.file(key))
            : "restart the client";
    String line = event + "; to use the current disk, " + advice;
    if (!line.equals(logged)) {
      logged = line;
      log.accept(line);
    }
  }

  /** Opens the disk outside the lock, because that may have to wait for a remote store. */
  private Export share(String name, Sharing sharing, String client) throws IOException {
    Export export = joinOrClaim(sharing);
    if (export != null) {
      return export;
    }
    try {
      export = open(name, sharing.disk);
      return export;
    } finally {
      endOpening(sharing, export, client);
    }
  }

  private synchronized void endOpening(Sharing sharing, @Nullable Export export, String client) {
    if (export != null) {
      open.put(sharing, new Shared(export, client));
    }
    opening.remove(sharing);
    notifyAll();
  }

  /** Returns null if the caller is to open the disk. */
  private synchronized @Nullable Export joinOrClaim(Sharing sharing) throws IOException {
    while (opening.contains(sharing)) {
      Waits.await(sharing.disk.name(), this::wait);
    }
    Shared shared = open.get(sharing);
    if (shared == null) {
      opening.add(sharing);
      return null;
    } else if (shared.export.isSingle()) {
      throw new IOException(
          "the export '"
              + sharing.disk.name()
              + "' is in use by "
              + shared.client
              + ", and --single allows only one client");
    }
    shared.users++;
    return shared.export;
  }

  /** Another process may give the name to another disk between resolving and opening it. */
  private Export open(String name, Exports.Disk disk) throws IOException {
    Export export = new Export(disk.name(), exports.open(disk.name()), exports, log);
    try {
      if (!disk.equals(exports.find(name, disk.id()))) {
        throw new IOException("'" + disk.name() + "' changed while it was being opened; try again");
      }
      return export;
    } catch (IOException | RuntimeException e) {
      export.close();
      throw e;
    }
  }

  /** Closes the export after its last client, without blocking other clients. */
  void release(Handle handle, Disconnect how) {
    if (handle.writer != null) {
      handle.writer.leave();
    }
    boolean isLast =
        isLast(handle.sharing); // first, so that a disk without clients cannot be joined
    if (records != null && handle.key != null) {
      records.disconnect(handle.key, how);
    }
    if (isLast) {
      handle.export.close();
    }
  }

  private synchronized boolean isLast(Sharing sharing) {
    Shared shared = open.get(sharing);
    if (shared == null || --shared.users > 0) {
      return false;
    }
    open.remove(sharing);
    return true;
  }
}
