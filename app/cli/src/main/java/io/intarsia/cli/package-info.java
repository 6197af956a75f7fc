/** The entry point: parses and runs one command line. */
@NullMarked
package io.intarsia.cli;

import org.jspecify.annotations.NullMarked;
