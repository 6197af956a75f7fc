package io.intarsia.library.overview;

import java.time.LocalDate;

/**
 * A store's size on one day, in UTC.
 *
 * @param freeBytes on the file system that contains the store; 0 for a cluster
 */
public record UsageSample(LocalDate day, long storedBytes, long freeBytes) {}
