/** The commands of {@code intarsia help other} that examine the host or describe the program. */
@NullMarked
package io.intarsia.cli.command.other;

import org.jspecify.annotations.NullMarked;
