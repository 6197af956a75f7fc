/** The commands of {@code intarsia help disks} that need only a library. */
@NullMarked
package io.intarsia.command.disks;

import org.jspecify.annotations.NullMarked;
