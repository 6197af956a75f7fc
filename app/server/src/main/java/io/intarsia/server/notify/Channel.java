package io.intarsia.server.notify;

import io.intarsia.remote.client.OutwardConnections;
import java.io.IOException;

/** A way to deliver a message. */
public sealed interface Channel permits Webhook, Mail {
  /** {@code webhook} or {@code mail}. */
  String name();

  /** Where it leads, without secrets. */
  String target();

  /**
   * Delivers a message.
   *
   * @throws IOException if the receiver did not take it; the text has no secret
   */
  void send(Message message, OutwardConnections outward) throws IOException;
}
