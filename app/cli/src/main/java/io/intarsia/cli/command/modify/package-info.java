/** The commands of {@code intarsia help modify} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.modify;

import org.jspecify.annotations.NullMarked;
