package io.intarsia.library.history;

import java.util.List;

/**
 * The versions that were removed, or would be in a dry run.
 *
 * @param versions their numbers in ascending order
 */
public record RemoveResult(String image, List<Integer> versions, boolean dryRun) {}
