package io.intarsia.remote.client;

import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;

/** What is said for one call: messages to a server, and from it. */
interface Exchange extends AutoCloseable {
  /**
   * Begins to call an operation. Over a network, where proxies may stand, requests and answers take
   * turns. Sockets, and servers that do not know turns, have one request that stays open.
   *
   * @throws io.intarsia.library.error.LibraryException if no server listens there
   */
  static Exchange begin(Connections connections, Operation operation) throws IOException {
    boolean isOneWay = !operation.isConversation() && !operation.sendsBytes();
    return connections.access().address().socket() == null
            && (isOneWay || TurnExchange.isKnownTo(connections))
        ? new TurnExchange(connections, operation)
        : OpenExchange.begin(connections, operation);
  }

  /** Messages to and from the server. */
  Wire wire();

  /** Waits for the head of the response. */
  ResponseHead head() throws IOException;

  /** Says that nothing more will be sent. */
  void endRequest() throws IOException;

  /** Ends it well: its connection may be used again. */
  void done() throws IOException;

  /** Ends it, wherever it is. */
  @Override
  void close() throws IOException;
}
