/** The commands of {@code intarsia help off-site} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.offsite;

import org.jspecify.annotations.NullMarked;
