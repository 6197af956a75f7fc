/** The commands of {@code intarsia help organize} that need only a library. */
@NullMarked
package io.intarsia.command.organize;

import org.jspecify.annotations.NullMarked;
