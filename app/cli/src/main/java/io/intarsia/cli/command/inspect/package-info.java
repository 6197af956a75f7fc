/** The commands of {@code intarsia help inspect} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.inspect;

import org.jspecify.annotations.NullMarked;
