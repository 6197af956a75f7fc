package io.intarsia.mirror.read;

import io.intarsia.bytes.text.DurationText;
import java.io.IOException;
import java.time.Duration;

/** A request got no response, although it was repeated on new connections. */
public final class StalledException extends IOException {
  private static final long serialVersionUID = 1L;

  public StalledException(String mirror, Duration silence) {
    super(
        "%s has not responded for %s; check the network and the provider"
            .formatted(mirror, DurationText.of(silence)));
  }
}
