package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A change of one label of an image.
 *
 * @param value of the label from now on, or null if the image loses it
 */
public record ImageLabel(String key, @Nullable String value) {}
