/** Tests of the commands of {@code intarsia help organize}. */
@NullMarked
package io.intarsia.cli.command.organize;

import org.jspecify.annotations.NullMarked;
