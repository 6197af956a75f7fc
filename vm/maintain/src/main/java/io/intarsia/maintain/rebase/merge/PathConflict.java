package io.intarsia.maintain.rebase.merge;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A conflicting path.
 *
 * @param records the conflicting keys in a record file; otherwise empty
 * @param winner what replaced the image's file; null if it is kept
 */
public record PathConflict(
    String path, Set<String> records, Conflict.@Nullable Resolution winner) {}
