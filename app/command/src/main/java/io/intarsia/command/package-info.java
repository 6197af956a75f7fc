/** The commands that work on a library. */
@NullMarked
package io.intarsia.command;

import org.jspecify.annotations.NullMarked;
