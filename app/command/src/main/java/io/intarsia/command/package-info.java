/** The commands that work on a library: their options and their work. */
@NullMarked
package io.intarsia.command;

import org.jspecify.annotations.NullMarked;
