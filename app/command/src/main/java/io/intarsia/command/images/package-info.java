/** The commands of {@code intarsia help images} that need only a library. */
@NullMarked
package io.intarsia.command.images;

import org.jspecify.annotations.NullMarked;
