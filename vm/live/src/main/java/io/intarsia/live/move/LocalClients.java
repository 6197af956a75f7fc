package io.intarsia.live.move;

import java.io.IOException;
import java.util.Collection;
import java.util.Set;

/** The clients of this host's NBD servers. Disks are identified by their origins. Thread-safe. */
public interface LocalClients {
  /** Whether a client of a disk is connected, or was interrupted and may reconnect. */
  boolean has(long origin) throws IOException;

  /** Makes the connected clients of a disk cease to count, and keeps them from reconnecting. */
  void refuse(long origin);

  /** The disks of each connected client. */
  Collection<Set<Long>> disksByClient();
}
