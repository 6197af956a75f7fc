/** Derives the virtual hardware that a stored version needs. */
@NullMarked
package io.intarsia.boot.machine;

import org.jspecify.annotations.NullMarked;
