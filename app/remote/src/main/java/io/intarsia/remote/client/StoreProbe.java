package io.intarsia.remote.client;

import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.transfer.SpaceLeft;
import io.intarsia.library.transfer.Transfer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Checks that a store of any release accepts data from this user, without storing any. */
public final class StoreProbe {
  private StoreProbe() {}

  /**
   * @param removes whether the user will also apply retention
   */
  public static void run(Transfer receiver, boolean removes, Consumer<String> warnings)
      throws IOException {
    try {
      if (!receiver.probe(removes)) {
        warnings.accept(SpaceLeft.WARNING);
      }
    } catch (UnknownOperationException e) {
      requirePermission(receiver);
      warnings.accept(
          "it may be full%s: the release of Intarsia on that host is too old to check"
              .formatted(removes ? " or append-only" : ""));
    }
  }

  /** Names an unknown base version, because even an empty transfer could leave a file behind. */
  private static void requirePermission(Transfer receiver) throws IOException {
    try {
      receiver.put(List.of("0".repeat(64)), new ByteArrayInputStream(new byte[] {0}));
    } catch (NoSuchVersionException expected) {
      // The server has checked write access before it looks for the version.
    }
  }
}
