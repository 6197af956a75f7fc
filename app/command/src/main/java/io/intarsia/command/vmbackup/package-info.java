/** The commands of {@code intarsia help vm-backup} that need only a library. */
@NullMarked
package io.intarsia.command.vmbackup;

import org.jspecify.annotations.NullMarked;
