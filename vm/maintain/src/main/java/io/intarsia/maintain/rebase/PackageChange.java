package io.intarsia.maintain.rebase;

import org.jspecify.annotations.Nullable;

/** A package change; {@code from} is null for an installation and {@code to} for a removal. */
public record PackageChange(String name, @Nullable String from, @Nullable String to) {}
