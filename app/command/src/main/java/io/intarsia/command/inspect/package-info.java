/** The commands of {@code intarsia help inspect} that need only a library. */
@NullMarked
package io.intarsia.command.inspect;

import org.jspecify.annotations.NullMarked;
