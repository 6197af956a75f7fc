package io.intarsia.maintain.rebase.packages;

import io.intarsia.maintain.rebase.merge.Conflict;
import org.jspecify.annotations.Nullable;

/// A package for which the image and its base want different things. Each version is null if that
/// side does not have the package.
///
/// @param common the package's version in the old base; null where it is not installed
/// @param ours in the image
/// @param theirs in the new base
/// @param resolution `ours` if the image's choice was kept, `theirs` if it was not; null if a
///   dependency overrode it without `--theirs`, which makes the exit status 1
public record PackageConflict(
    String name,
    @Nullable String common,
    @Nullable String ours,
    @Nullable String theirs,
    Conflict.@Nullable Resolution resolution) {}
