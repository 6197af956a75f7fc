/** Tests of the commands of {@code intarsia help store}. */
@NullMarked
package io.intarsia.cli.command.store;

import org.jspecify.annotations.NullMarked;
