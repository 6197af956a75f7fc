package io.intarsia.command.notify;

import io.intarsia.remote.client.OutboundConnections;
import java.io.IOException;

/** A destination for notifications. */
public sealed interface Channel permits Webhook, Mail {
  /** {@code webhook} or {@code mail}. */
  String name();

  /** The destination, without secrets. */
  String target();

  /**
   * Delivers a message.
   *
   * @throws IOException if the recipient did not accept it; the message contains no secrets
   */
  void send(Message message, OutboundConnections outward) throws IOException;
}
