package io.intarsia.server.job;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that is kept of a job.
 *
 * @param lines the last ones of its log
 * @param result a JSON document, or null
 */
public record JobRecord(Job job, List<JobLine> lines, @Nullable String result) {}
