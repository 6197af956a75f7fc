/** The start of the program: one command line, from its words to the exit status. */
@NullMarked
package io.intarsia.cli;

import org.jspecify.annotations.NullMarked;
