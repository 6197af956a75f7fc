package io.intarsia.maintain.rebase.packages;

import io.intarsia.maintain.rebase.merge.Conflict;
import org.jspecify.annotations.Nullable;

/**
 * A package for which the image and its base want different things. Each version is null if that
 * side does not have the package.
 *
 * @param resolution null if a dependency overrode the image's choice without the user's consent
 */
public record PackageConflict(
    String name,
    @Nullable String common,
    @Nullable String ours,
    @Nullable String theirs,
    Conflict.@Nullable Resolution resolution) {}
