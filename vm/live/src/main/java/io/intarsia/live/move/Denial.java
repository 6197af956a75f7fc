package io.intarsia.live.move;

import io.intarsia.live.WriterHost;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;

/** Why the owner of a live image does not let a host use it. */
abstract sealed class Denial extends IOException {
  private Denial(String message) {
    super(message);
  }

  abstract NodeReply reply();

  /** Returns a reply if it reports success, and otherwise throws its reason. */
  static NodeReply require(NodeReply reply, String live) throws IOException {
    return switch (reply.status()) {
      case GONE -> throw new GoneException(live);
      case IN_USE -> throw new InUseException(reply.reason(), reply.value() == 0);
      case OVERTAKEN -> throw new OvertakenException(reply.reason());
      default -> reply.orThrow();
    };
  }

  /** The live image has left this host, or was discarded. */
  static final class GoneException extends Denial {
    GoneException(String name) {
      super("the live image '" + name + "' was taken over or discarded");
    }

    @Override
    NodeReply reply() {
      return NodeReply.of(NodeReply.Status.GONE, String.valueOf(getMessage()));
    }
  }

  /** Another host's client uses the live image, or is ahead in line. */
  static final class InUseException extends Denial {
    private final boolean isConfirmed;

    private InUseException(String message, boolean isConfirmed) {
      super(message);
      this.isConfirmed = isConfirmed;
    }

    InUseException(WriterHost user, String live, boolean isConfirmed) {
      this(user.inUse(live), isConfirmed);
    }

    /** False if that host did not answer, so that its client may have left. */
    boolean isConfirmed() {
      return isConfirmed;
    }

    @Override
    NodeReply reply() {
      NodeReply reply = NodeReply.of(NodeReply.Status.IN_USE, String.valueOf(getMessage()));
      return new NodeReply(reply.status(), isConfirmed ? 0 : 1, reply.data());
    }
  }

  /** Another host has written since a request began to wait. */
  static final class OvertakenException extends Denial {
    OvertakenException(String message) {
      super(message);
    }

    @Override
    NodeReply reply() {
      return NodeReply.of(NodeReply.Status.OVERTAKEN, String.valueOf(getMessage()));
    }
  }
}
