package io.intarsia.live.move;

import io.intarsia.bytes.WritableDisk;
import java.io.IOException;

/** The state of a {@link RequestGate}. The specification lists the transitions. */
sealed interface Route {
  /** Requests have nowhere to go yet, so the node keeps asking the owner. */
  sealed interface Pending extends Route {}

  /** This host is the writer of a disk on another host. */
  sealed interface Remote extends Route {
    Forwarder forwarder();
  }

  /** The state never changes again. */
  sealed interface Final extends Route {}

  /** The owner has not answered. */
  record Asking() implements Pending {}

  /**
   * Another host's client has the disk, or is ahead in line.
   *
   * @param sinceNanos since when each answer has confirmed that this client exists
   */
  record InUse(long sinceNanos) implements Pending {}

  record Forwarding(Forwarder forwarder) implements Remote {}

  /** New requests wait for a hand-over. */
  record Held(Forwarder forwarder) implements Remote {}

  record Local(WritableDisk disk) implements Final {}

  /** This host's clients have lost their claim. */
  record Refused(String reason) implements Final {}

  /** The disk no longer exists. */
  record Failed(IOException cause) implements Final {}
}
