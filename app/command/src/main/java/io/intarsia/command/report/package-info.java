/** What commands print: text for people, documents for programs. */
@NullMarked
package io.intarsia.command.report;

import org.jspecify.annotations.NullMarked;
