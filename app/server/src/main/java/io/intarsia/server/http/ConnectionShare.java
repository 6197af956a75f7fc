package io.intarsia.server.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;

/**
 * Leaves room for others: one address, or one user of this machine, gets no more than a part of all
 * connections. Connections from this machine by TCP are not counted, since a proxy may be there.
 */
public final class ConnectionShare implements Connection.Listener {
  private final int most;
  private final Map<String, Integer> open = new HashMap<>();
  private final IdentityHashMap<Connection, String> clients = new IdentityHashMap<>();

  /**
   * @param most connections of one address or user
   */
  public ConnectionShare(int most) {
    this.most = most;
  }

  @Override
  public void onOpened(Connection connection) {
    String client = client(connection);
    if (client.isEmpty() || connection instanceof SslConnection) {
      return; // what TLS carries is a connection of its own
    }
    synchronized (open) {
      clients.put(connection, client);
      if (open.merge(client, 1, Integer::sum) <= most) {
        return;
      }
    }
    connection.getEndPoint().close();
  }

  @Override
  public void onClosed(Connection connection) {
    synchronized (open) {
      String client = clients.remove(connection);
      if (client != null) {
        open.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
      }
    }
  }

  /** Empty if it is not counted. */
  private static String client(Connection connection) {
    SocketAddress address = connection.getEndPoint().getRemoteSocketAddress();
    if (address instanceof InetSocketAddress inet) {
      return inet.getAddress().isLoopbackAddress() ? "" : inet.getAddress().getHostAddress();
    }
    try {
      return connection.getEndPoint().getTransport() instanceof SocketChannel channel
          ? "user " + channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName()
          : "";
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }
}
