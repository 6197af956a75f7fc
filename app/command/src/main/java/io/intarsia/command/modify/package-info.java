/** The commands of {@code intarsia help modify} that need only a library. */
@NullMarked
package io.intarsia.command.modify;

import org.jspecify.annotations.NullMarked;
