package io.intarsia.backup.restore;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** The first bytes of an NBD server, which show that it has opened the store and its disks. */
final class NbdGreeting {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofMillis(20);

  /** Java's limit. QEMU and systemd can listen on slightly longer paths. */
  private static final int MAX_PATH_BYTES = 106;

  private NbdGreeting() {}

  /**
   * Waits for them.
   *
   * @param isStarting whether a server that has not answered yet may still come up
   * @return false if they do not arrive in time
   */
  static boolean await(Path socket, BooleanSupplier isStarting) throws IOException {
    if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      throw new LibraryException(
          "the socket path %s is longer than %d bytes".formatted(socket, MAX_PATH_BYTES));
    }
    long start = System.nanoTime();
    do {
      try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
        channel.configureBlocking(false);
        int read;
        while ((read = channel.read(ByteBuffer.allocate(64))) == 0
            && isStarting.getAsBoolean()
            && pause(start)) {
          // systemd accepts the connection before the server runs.
        }
        return read > 0;
      } catch (SocketException e) {
        // Not listening yet.
      }
    } while (isStarting.getAsBoolean() && pause(start));
    return false;
  }

  /** Returns whether there is time left. */
  private static boolean pause(long startNanos) throws InterruptedIOException {
    Waits.await("the NBD server", () -> Thread.sleep(PAUSE));
    return System.nanoTime() - startNanos < TIMEOUT.toNanos();
  }
}
