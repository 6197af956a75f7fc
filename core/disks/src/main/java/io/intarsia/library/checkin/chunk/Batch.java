package io.intarsia.library.checkin.chunk;

import java.util.List;

/** Runs that one thread reads and chunks together, in disk order. */
public record Batch(List<Run> runs) {}
