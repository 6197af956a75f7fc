package io.intarsia.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes connections on to a port of this machine, and breaks the first ones at random places. */
final class BreakingProxy implements AutoCloseable {
  private static final int MAX_BYTES = 2 << 20;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int target;
  private final Random random;
  private final AtomicInteger breaks;

  /**
   * @param breaks how many connections end early
   */
  BreakingProxy(int target, long seed, int breaks) throws IOException {
    this.target = target;
    this.random = new Random(seed);
    this.breaks = new AtomicInteger(breaks);
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Connections that are still to be broken; below zero when some were left whole. */
  int left() {
    return breaks.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        long most = breaks.getAndDecrement() > 0 ? random.nextInt(MAX_BYTES) : Long.MAX_VALUE;
        Thread.startVirtualThread(() -> copy(client, server, most));
        Thread.startVirtualThread(() -> copy(server, client, most));
      }
    } catch (IOException e) {
      // the test is over
    }
  }

  private static void copy(Socket from, Socket to, long most) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] part = new byte[1 << 13];
      // No read after the limit: the sender may be waiting for an answer to the bytes cut off.
      for (long left = most; left > 0; ) {
        int n = in.read(part, 0, (int) Math.min(part.length, left));
        if (n < 0) {
          return;
        }
        out.write(part, 0, n);
        left -= n;
      }
    } catch (IOException e) {
      // the other direction ended
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
