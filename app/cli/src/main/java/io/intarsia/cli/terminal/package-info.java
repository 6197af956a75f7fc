/** Process-level input: raw arguments, signals and the terminal's width. */
@NullMarked
package io.intarsia.cli.terminal;

import org.jspecify.annotations.NullMarked;
