package io.intarsia.catalog;

import org.jspecify.annotations.Nullable;

/** Sets a label of an image; a null value removes it. */
public record ImageLabel(String key, @Nullable String value) {}
