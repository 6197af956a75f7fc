package io.intarsia.nbd;

/** How a connection ended. */
enum Disconnect {
  /** The client sent {@code NBD_CMD_DISC}, so it will not reconnect. */
  REQUESTED,
  /** The client closed its socket without that. It may have exited, or be about to reconnect. */
  CLOSED,
  /** The server stopped, or the connection failed. An idle VM may reconnect days later. */
  INTERRUPTED
}
