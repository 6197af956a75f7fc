/** The commands of {@code intarsia help off-site} that need only a library. */
@NullMarked
package io.intarsia.command.offsite;

import org.jspecify.annotations.NullMarked;
