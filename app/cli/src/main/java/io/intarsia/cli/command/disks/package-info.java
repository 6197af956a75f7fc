/** The commands of {@code intarsia help disks} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.disks;

import org.jspecify.annotations.NullMarked;
