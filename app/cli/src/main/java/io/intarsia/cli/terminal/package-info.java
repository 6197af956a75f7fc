/** What commands read and write: the words of a command line, text, tables, JSON, and progress. */
@NullMarked
package io.intarsia.cli.terminal;

import org.jspecify.annotations.NullMarked;
