package io.intarsia.live.client;

import io.intarsia.bytes.IoAction;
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

  /** Runs one request, whose waits end once nobody needs the answer. */
  public static void run(BooleanSupplier isGone, IoAction request) throws IOException {
    ScopedValue.where(HAS_DISCONNECTED, isGone)
        .call(() -> {
          request.run();
          return true;
        });
  }

  /** Nobody waits for the answer any longer. */
  public static final class GoneException extends IOException {
    private GoneException() {
      super("dropped a waiting request, because its connection has ended");
    }
  }

  /** May make a system call. */
  public static boolean hasDisconnected() {
    return HAS_DISCONNECTED.isBound() && HAS_DISCONNECTED.get().getAsBoolean();
  }

  /** Call this after each wait. */
  public static void requireConnected() throws IOException {
    if (hasDisconnected()) {
      throw new GoneException();
    }
  }
}
