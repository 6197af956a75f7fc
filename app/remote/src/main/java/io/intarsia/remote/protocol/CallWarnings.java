package io.intarsia.remote.protocol;

import java.util.List;

/**
 * Problems that a call worked around.
 *
 * @param messages describe damage in the store
 * @param warnings other problems, for the caller's {@code Progress}
 */
public record CallWarnings(List<String> messages, List<String> warnings) {}
