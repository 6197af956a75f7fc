/** Declares every command, and creates those that need only a library. */
@NullMarked
package io.intarsia.command.table;

import org.jspecify.annotations.NullMarked;
