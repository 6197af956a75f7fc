package io.intarsia.nbd;

import io.intarsia.bytes.work.Waits;
import io.intarsia.live.client.Peer;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets one process write to a disk. Others may connect, because the destination of a migration does
 * so while the source still runs, and NBD does not tell it from a second VM. Specified in
 * docs/reference/nbd.md. Thread-safe.
 */
final class WriteLock {
  /** QEMU reads this much when it opens a disk, and does not keep it. */
  private static final int PROBED_BYTES = 512;

  private static final long POLL_MILLIS = 100;

  private final Duration patience;

  /** In the order in which they connected. */
  private final Map<Peer, Client> clients = new LinkedHashMap<>();

  private @Nullable Client holder;

  /**
   * @param patience how long a write waits for the clients before it to disconnect
   */
  WriteLock(Duration patience) {
    this.patience = patience;
  }

  /**
   * Adds a connection, which must {@link Client#leave} once its requests have ended.
   *
   * @param isReconnecting whether the process had this disk before
   * @param onRefusal receives the reason for the first write that is refused
   */
  synchronized Client join(Peer peer, boolean isReconnecting, Consumer<String> onRefusal) {
    Client client = clients.computeIfAbsent(peer, _ -> new Client(peer, isReconnecting, onRefusal));
    client.connections++;
    return client;
  }

  /** All connections of one process. */
  final class Client {
    private final Peer peer;
    private final boolean isReconnecting;
    private final Consumer<String> onRefusal;
    private int connections;
    private volatile boolean hasUsedDisk;

    /** The client that this one has lost to. It can then never write. */
    private @Nullable Peer lostTo;

    private boolean wasRefused;

    private Client(Peer peer, boolean isReconnecting, Consumer<String> onRefusal) {
      this.peer = peer;
      this.isReconnecting = isReconnecting;
      this.onRefusal = onRefusal;
    }

    void beforeRead(long endBytes) {
      if (endBytes > PROBED_BYTES && !hasUsedDisk) {
        hasUsedDisk = true;
      }
    }

    /** Waits for the lock. Throws an {@link IOException} if the connection ends meanwhile. */
    void beforeWrite(BooleanSupplier hasEnded) throws IOException, RequestException {
      String reason;
      boolean isFirstRefusal;
      synchronized (WriteLock.this) {
        awaitTurn(hasEnded);
        if (lostTo == null) {
          holder = this;
          outdateOthers();
          return;
        }
        reason =
            "%s may not write, because %s has the disk open or has changed it"
                .formatted(peer.description(), lostTo.description());
        isFirstRefusal = !wasRefused;
        wasRefused = true;
      }
      if (isFirstRefusal) {
        onRefusal.accept(reason);
      }
      throw new RequestException(Protocol.EPERM, reason);
    }

    private void awaitTurn(BooleanSupplier hasEnded) throws IOException {
      hasUsedDisk = true;
      long start = System.nanoTime();
      for (Client other = ahead(); other != null && lostTo == null; other = ahead()) {
        if (hasEnded.getAsBoolean()) {
          throw new EOFException();
        } else if (System.nanoTime() - start >= patience.toNanos()) {
          lostTo = other.peer;
        } else {
          Waits.await("the disk's writer", () -> WriteLock.this.wait(POLL_MILLIS));
        }
      }
    }

    /** The order of those that reconnect is random, so the first of them to write wins. */
    private @Nullable Client ahead() {
      if (holder != null || isReconnecting) {
        return equals(holder) ? null : holder;
      }
      boolean isEarlier = true;
      for (Client other : clients.values()) {
        isEarlier &= !equals(other);
        if (other.lostTo == null && (isEarlier || other.isReconnecting)) {
          return other;
        }
      }
      return null;
    }

    /** What they have read, or want to write, is about to be out of date. */
    private void outdateOthers() {
      for (Client other : clients.values()) {
        if (!equals(other) && other.hasUsedDisk && other.lostTo == null) {
          other.lostTo = peer;
          WriteLock.this.notifyAll();
        }
      }
    }

    void leave() {
      synchronized (WriteLock.this) {
        if (--connections == 0) {
          clients.remove(peer);
          holder = equals(holder) ? null : holder;
          WriteLock.this.notifyAll();
        }
      }
    }
  }
}
