package io.intarsia.remote.client;

import java.time.Duration;

/**
 * How long a client waits without progress. The defaults are listed in docs/reference/limits.md.
 *
 * @param silence for any byte on a connection whose peer responds regularly
 * @param stall for a message of a call, or for the first SSH login
 * @param relogin for a repeated SSH login
 * @param outage for a working connection after one has failed
 */
record Timeouts(Duration silence, Duration stall, Duration relogin, Duration outage) {
  static final Timeouts DEFAULT =
      new Timeouts(
          Duration.ofMinutes(2),
          Duration.ofMinutes(4),
          Duration.ofSeconds(90),
          Duration.ofMinutes(2));
}
