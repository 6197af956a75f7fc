package io.intarsia.nbd;

import java.time.Duration;

/**
 * What clients can take from a server at most.
 *
 * @param clients at one time; others wait until one leaves
 * @param buffers of 256 KiB for the data of all their requests
 * @param handshake for the whole negotiation, which takes milliseconds
 * @param stall how long a client may neither send nor take data while others wait for its buffer
 */
record Limits(int clients, int buffers, Duration handshake, Duration stall) {
  static final Limits USUAL = new Limits(1000, 256, Duration.ofSeconds(10), Duration.ofSeconds(10));
}
