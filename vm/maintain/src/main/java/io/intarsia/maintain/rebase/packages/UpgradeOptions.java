package io.intarsia.maintain.rebase.packages;

/**
 * The options of a rebase that concern the programs that run in the image.
 *
 * @param online whether the package manager may also use the image's own sources
 * @param allowsRemovals whether manually installed packages may be removed
 * @param resolvesConflicts whether the user has chosen how to resolve conflicts
 */
public record UpgradeOptions(
    boolean dryRun, boolean online, boolean allowsRemovals, boolean resolvesConflicts) {}
