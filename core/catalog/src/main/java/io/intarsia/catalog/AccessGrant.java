package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/** Grants a permission (null revokes it) to a user, or to a group prefixed with {@code @}. */
public record AccessGrant(String subject, @Nullable AccessRight right) {}
