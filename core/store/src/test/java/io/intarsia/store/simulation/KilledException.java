package io.intarsia.store.simulation;

import java.nio.channels.ClosedChannelException;

/**
 * The process is dead: nothing that it does happens any more. Its files are closed, which no code
 * takes for something that the disk did.
 */
final class KilledException extends ClosedChannelException {
  private static final long serialVersionUID = 1;

  @Override
  public String getMessage() {
    return "killed";
  }
}
