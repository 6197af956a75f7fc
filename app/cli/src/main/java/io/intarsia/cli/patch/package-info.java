/** Decides what {@code patch} does with each image, and reports the outcome. */
@NullMarked
package io.intarsia.cli.patch;

import org.jspecify.annotations.NullMarked;
