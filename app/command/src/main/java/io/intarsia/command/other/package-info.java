/** The commands of {@code intarsia help other} that need no store. */
@NullMarked
package io.intarsia.command.other;

import org.jspecify.annotations.NullMarked;
