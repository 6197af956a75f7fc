package io.intarsia.boot.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Semaphore;

/** Passes the connections of a listening socket on to a service. */
final class TcpRelay {
  /** Further clients wait, so that a guest cannot use up this process's threads. */
  private static final int MAX_CONNECTIONS = 64;

  private TcpRelay() {}

  static void start(ServerSocket listener, InetSocketAddress service, Background background) {
    Semaphore free = new Semaphore(MAX_CONNECTIONS);
    Background.start(() -> {
      while (true) {
        free.acquire();
        Socket client = background.own(listener.accept());
        Socket server = background.own(new Socket(Proxy.NO_PROXY));
        Background.start(() -> {
          try {
            server.connect(service);
            Thread upload = Background.start(() -> copy(client, server));
            copy(server, client);
            upload.join();
          } finally {
            background.release(client);
            background.release(server);
            free.release();
          }
        });
      }
    });
  }

  private static void copy(Socket from, Socket to) throws IOException {
    try {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } finally {
      to.shutdownOutput();
    }
  }
}
