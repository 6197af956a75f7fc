/** Decides what {@code patch} does with each image. */
@NullMarked
package io.intarsia.maintain.patch;

import org.jspecify.annotations.NullMarked;
