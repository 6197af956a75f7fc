/** Formats the results of commands as text and as JSON. */
@NullMarked
package io.intarsia.command.report;

import org.jspecify.annotations.NullMarked;
