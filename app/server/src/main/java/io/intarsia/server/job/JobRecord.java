package io.intarsia.server.job;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a job.
 *
 * @param lines the end of its log
 * @param result a JSON document, or null
 */
public record JobRecord(Job job, List<JobLine> lines, @Nullable String result) {}
