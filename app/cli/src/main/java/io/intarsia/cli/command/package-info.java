/** Commands that serve or mount disks, and the table of all commands. */
@NullMarked
package io.intarsia.cli.command;

import org.jspecify.annotations.NullMarked;
