package io.intarsia.cluster.peer;

/**
 * One request to a peer.
 *
 * @param fetches whether the peer should fetch a missing range, or wait for one in flight
 * @param timeoutNanos the delay after which the next step starts in parallel
 */
public record FetchStep(String peer, boolean fetches, long timeoutNanos) {}
