package io.intarsia.cluster.peer.net;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.store.session.NodeCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Sends messages over the peer protocol. Looks a node's address up again after a failure. */
public final class PeerCalls implements NodeCalls {
  private final IoSupplier<List<NodeRows.Row>> nodes;
  private final IoSupplier<byte[]> secret;
  private final Map<String, Route> routes = new ConcurrentHashMap<>();

  private record Route(String address, PeerClient client) {}

  public PeerCalls(IoSupplier<List<NodeRows.Row>> nodes, IoSupplier<byte[]> secret) {
    this.nodes = nodes;
    this.secret = secret;
  }

  @Override
  public byte[] call(String host, byte[] message, Duration timeout) throws IOException {
    Route route = routes.get(host);
    if (route == null) {
      String address = address(host);
      byte[] current = secret.get();
      route = new Route(address, new PeerClient("", () -> current));
      routes.put(host, route);
    }
    try {
      return route.client.call(route.address, message, timeout);
    } catch (IOException e) {
      routes.remove(host, route);
      throw e instanceof PeerClient.RefusedException
          ? new NoNodeException("its node refused the request, and must be restarted")
          : new IOException(
              "the node " + route.address + " is not responding: " + e.getMessage(), e);
    }
  }

  private String address(String host) throws IOException {
    for (NodeRows.Row node : nodes.get()) {
      if (Long.toHexString(node.id()).equals(host) && node.servesNodes()) {
        String refusal = node.refusal();
        if (refusal != null) {
          throw new NoNodeException(refusal);
        }
        return node.address();
      }
    }
    throw new NoNodeException("it has no node with --listen");
  }
}
