/** Interprets a stored guest's boot loaders and mounts, to show its files as it sees them. */
@NullMarked
package io.intarsia.library.guest;

import org.jspecify.annotations.NullMarked;
