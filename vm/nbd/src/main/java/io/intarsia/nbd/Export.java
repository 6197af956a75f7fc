package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.live.client.Requester;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A disk that clients have open. Its failures are logged and become protocol errors. */
final class Export {
  /** Time for the source of a migration to exit. */
  private static final Duration WRITE_PATIENCE = Duration.ofSeconds(60);

  private final String name;
  private final ByteSource source;
  private final @Nullable WritableDisk disk;
  private final boolean single;
  private final @Nullable WriteLock lock;
  private final Consumer<String> log;

  /** A full disk fails thousands of requests; log it only once. */
  private volatile String logged = "";

  Export(String name, ByteSource source, Exports rules, Consumer<String> log) {
    this.name = name;
    this.source = source;
    this.disk = !rules.areReadOnly() && source instanceof WritableDisk writable ? writable : null;
    Exports.Admission admission = disk == null ? Exports.Admission.ALL : rules.admission();
    this.single = admission == Exports.Admission.ONE_CONNECTION;
    this.lock = admission == Exports.Admission.ONE_WRITER ? new WriteLock(WRITE_PATIENCE) : null;
    this.log = log;
  }

  String name() {
    return name;
  }

  long size() {
    return source.size();
  }

  /** Whether it is limited to one client at a time. */
  boolean isSingle() {
    return single;
  }

  /** Null if clients need none. */
  @Nullable WriteLock lock() {
    return lock;
  }

  boolean isReadOnly() {
    return disk == null;
  }

  /** The protocol's transmission flags. */
  int flags(boolean structured) {
    return Protocol.EXPORT_HAS_FLAGS
        | (single ? 0 : Protocol.EXPORT_CAN_MULTI_CONN)
        | Protocol.EXPORT_SEND_CACHE
        | (structured ? Protocol.EXPORT_SEND_DF : 0)
        | (disk == null
            ? Protocol.EXPORT_READ_ONLY
            : Protocol.EXPORT_SEND_FLUSH
                | Protocol.EXPORT_SEND_FUA
                | Protocol.EXPORT_SEND_TRIM
                | Protocol.EXPORT_SEND_WRITE_ZEROES
                | Protocol.EXPORT_SEND_FAST_ZERO);
  }

  void read(long offset, ByteBuffer buffer, int length) throws RequestException {
    run(() -> source.read(offset, buffer.slice(Buffers.HEAD, length)));
  }

  void write(long offset, ByteBuffer buffer, int length) throws RequestException {
    WritableDisk target = writable();
    run(() -> target.write(offset, buffer.slice(Buffers.HEAD, length)));
  }

  void zero(long offset, long length) throws RequestException {
    WritableDisk target = writable();
    run(() -> target.zero(offset, length));
  }

  /** Does nothing for a read-only disk. */
  void flush() throws RequestException {
    if (disk != null) {
      run(disk::flush);
    }
  }

  /** The first offset in the range that is data (or a hole), else {@code end}. */
  long seek(boolean data, long offset, long end) throws RequestException {
    long[] next = new long[1];
    run(() -> next[0] = source.seek(data, offset, end));
    return Math.min(next[0], end);
  }

  /** Flushes, since a client need not have done so, and closes. */
  void close() {
    try (source) {
      if (disk != null) {
        run(() -> flushUnattended(disk));
      }
    } catch (RequestException e) {
      // already logged
    } catch (IOException e) {
      log.accept(name + ": " + e.getMessage());
    }
  }

  /** No client needs the answer, so this does not wait out an outage of a cluster. */
  private static void flushUnattended(WritableDisk disk) throws IOException {
    try {
      Requester.run(() -> true, disk::flush);
    } catch (Requester.GoneException e) {
      DebugLog.ignored("the last writes are only on this host so far", e);
    }
  }

  private WritableDisk writable() throws RequestException {
    if (disk == null) {
      throw new RequestException(Protocol.EPERM, name + " is read-only");
    }
    return disk;
  }

  private void run(IoAction action) throws RequestException {
    try {
      action.run();
    } catch (IOException | RuntimeException | Error e) {
      // Errors, too: the JVM reports a mapped file that cannot be read as one.
      String message = e.getMessage() == null ? e.toString() : e.getMessage();
      if (!message.equals(logged)) {
        logged = message;
        log.accept(name + ": " + message);
      }
      throw new RequestException(NbdErrors.of(e), message);
    }
  }
}
