/** Argument parsing, prompts, and text and JSON output. */
@NullMarked
package io.intarsia.command.terminal;

import org.jspecify.annotations.NullMarked;
