package io.intarsia.cluster.peer;

/**
 * One step on the way to a range.
 *
 * @param peer who is asked
 * @param fetches whether it shall fetch the range if it does not have it, or wait for it if it is
 *     under way
 * @param timeoutNanos after so long without an answer, the next step begins as well
 */
public record FetchStep(String peer, boolean fetches, long timeoutNanos) {}
