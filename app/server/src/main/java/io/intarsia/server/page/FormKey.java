package io.intarsia.server.page;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** Idempotency keys for forms, so that submitting twice has no further effect. */
public final class FormKey {
  private FormKey() {}

  public static String random() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }
}
