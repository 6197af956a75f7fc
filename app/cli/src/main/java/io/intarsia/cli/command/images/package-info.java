/** The commands of {@code intarsia help images} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.images;

import org.jspecify.annotations.NullMarked;
