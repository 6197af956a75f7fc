package io.intarsia.maintain.update;

import io.intarsia.bytes.IoFunction;
import io.intarsia.live.CommitRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The options of an update.
 *
 * @param isWithdrawn whether a {@code NAME VERSION} must not be installed
 * @param isSecurityOnly whether to install only security updates, and what they need
 * @param commit gets the {@linkplain UpdateResult#pending pending changes}, if there are any, and
 *     returns how to store them, or nothing to decline them. It may be asked twice
 * @param timeout for finding the updates, and again for installing them; at least a second
 */
public record UpdateRequest(
    Predicate<String> isWithdrawn,
    boolean isSecurityOnly,
    IoFunction<List<String>, Optional<CommitRequest>> commit,
    Duration timeout) {}
