package io.intarsia.remote.client;

import io.intarsia.library.transfer.SpaceLeft;
import io.intarsia.library.transfer.Transfer;
import java.io.IOException;
import java.util.function.Consumer;

/** Checks that a store accepts data from this user, without storing any. */
public final class StoreProbe {
  private StoreProbe() {}

  /**
   * @param removes whether the user will also apply retention
   */
  public static void run(Transfer receiver, boolean removes, Consumer<String> warnings)
      throws IOException {
    if (!receiver.probe(removes)) {
      warnings.accept(SpaceLeft.WARNING);
    }
  }
}
