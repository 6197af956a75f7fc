package io.intarsia.live.move;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.live.WriterHost;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;

/** Whether another host has a client of a disk, which is connected or may reconnect. */
enum ClientPoll {
  PRESENT,
  ABSENT,
  UNANSWERED;

  static ClientPoll of(MoveContext node, WriterHost host, long origin) {
    try {
      NodeReply reply =
          node.message(NodeMessage.Type.HAS_CLIENT, origin)
              .send(node.calls(), host.host(), MoveContext.POLL_TIMEOUT);
      return switch (reply.status()) {
        case DONE -> ABSENT;
        case IN_USE -> PRESENT;
        default -> UNANSWERED;
      };
    } catch (IOException e) {
      DebugLog.ignored("cannot ask another host for its clients", e);
      return UNANSWERED;
    }
  }
}
