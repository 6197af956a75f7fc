package io.intarsia.live.move;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * The connection whose requests a thread executes. A request that has had to wait must not outlive
 * it, because it could then undo a later write.
 */
public final class Requester {
  private static final ScopedValue<BooleanSupplier> HAS_DISCONNECTED = ScopedValue.newInstance();

  private Requester() {}

  /** Serves a connection in this thread. */
  public static void serve(BooleanSupplier hasDisconnected, Runnable serving) {
    ScopedValue.where(HAS_DISCONNECTED, hasDisconnected).run(serving);
  }

  /** May make a system call. */
  static boolean hasDisconnected() {
    return HAS_DISCONNECTED.isBound() && HAS_DISCONNECTED.get().getAsBoolean();
  }

  /** Call this after each wait. */
  static void requireConnected() throws IOException {
    if (hasDisconnected()) {
      throw new IOException("dropped a waiting request, because its connection has ended");
    }
  }
}
