package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A change of the access list of an image.
 *
 * @param subject name of a user, or of a group with {@code @} before it
 * @param right which the subject has from now on, or null for none
 */
public record AccessGrant(String subject, @Nullable AccessRight right) {}
