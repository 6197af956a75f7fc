/** The commands of {@code intarsia help store} that need only a library. */
@NullMarked
package io.intarsia.command.store;

import org.jspecify.annotations.NullMarked;
