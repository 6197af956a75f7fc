/**
 * Keeps image files byte for byte: a recipe makes them again of their stored disk, and of what the
 * disk does not have.
 */
@NullMarked
package io.intarsia.library.file;

import org.jspecify.annotations.NullMarked;
