/** The commands of {@code intarsia help servers} that need only a library. */
@NullMarked
package io.intarsia.command.servers;

import org.jspecify.annotations.NullMarked;
