package io.intarsia.mirror;

import io.intarsia.bytes.process.Programs;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An {@code rclone serve restic --stdio} that is replaced when it dies or stalls. It is reachable
 * only through its pipes, and exits when they close. Thread-safe.
 */
final class RcloneServer implements AutoCloseable {
  private final Rclone rclone;
  private final List<String> words =
      new ArrayList<>(List.of("serve", "restic", "--stdio", "--append-only", "--stats=0"));
  private @Nullable Http2Pipe current;
  private boolean isClosed;

  RcloneServer(Rclone rclone, String... arguments) throws IOException {
    this.rclone = rclone;
    words.addAll(List.of(arguments));
    current();
  }

  private synchronized Http2Pipe current() throws IOException {
    if (isClosed) {
      throw new ClosedChannelException();
    }
    if (current == null || !current.isOpen()) {
      current = start();
    }
    return current;
  }

  private Http2Pipe start() throws IOException {
    return new Http2Pipe(
        Programs.start(rclone.process(words).redirectError(ProcessBuilder.Redirect.DISCARD)));
  }

  /**
   * A GET request. Each repetition goes to another process, because all pooled connections of the
   * first may be dead. A new process that answers takes over.
   */
  StallWatch.Request<byte[]> get(String path, String header, String value, int maxBytes) {
    Set<Http2Pipe> tried = ConcurrentHashMap.newKeySet();
    return progress -> {
      Http2Pipe usual = current();
      if (tried.add(usual)) {
        return usual.get("/" + path, header, value, maxBytes, progress::advance);
      }
      Http2Pipe fresh = start();
      try {
        byte[] body = fresh.get("/" + path, header, value, maxBytes, progress::advance);
        replace(fresh);
        return body;
      } catch (IOException e) {
        fresh.close();
        throw e;
      }
    };
  }

  /** Sends later requests to a new process, and lets the running ones finish. */
  void reconnect() {
    replace(null);
  }

  private synchronized void replace(@Nullable Http2Pipe next) {
    if (current != null) {
      current.closeWhenIdle();
    }
    current = next;
    if (isClosed) {
      close();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (current != null) {
      current.close();
    }
  }
}
