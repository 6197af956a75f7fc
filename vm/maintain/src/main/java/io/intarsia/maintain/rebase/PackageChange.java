package io.intarsia.maintain.rebase;

import org.jspecify.annotations.Nullable;

/**
 * A package that a rebase changes.
 *
 * @param from version that the image had, or null for a package that is new in it
 * @param to version that it gets, or null for one that goes
 */
public record PackageChange(String name, @Nullable String from, @Nullable String to) {}
