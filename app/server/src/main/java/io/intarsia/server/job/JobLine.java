package io.intarsia.server.job;

import java.time.Instant;

/**
 * A line of a job's log.
 *
 * @param number from 0
 */
public record JobLine(long number, Instant time, String text) {}
