/** The commands of {@code intarsia help vm-backup} that need more than a store. */
@NullMarked
package io.intarsia.cli.command.vmbackup;

import org.jspecify.annotations.NullMarked;
