/** The commands of {@code intarsia help servers} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.servers;

import org.jspecify.annotations.NullMarked;
