package io.intarsia.library.backup;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions that a mirror or another store was last seen to hold.
 *
 * @param destination without credentials
 * @param versions as {@code NAME@V} of this store, which may have removed them since
 * @param isExact false if the destination may hold others too
 * @param newest when the newest of them was created; null if there is none
 */
public record CopiedBackups(
    String destination,
    boolean isMirror,
    List<String> versions,
    boolean isExact,
    @Nullable Instant newest) {}
