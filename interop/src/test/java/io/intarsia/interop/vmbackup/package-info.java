/** Tests of the commands of {@code intarsia help vm-backup}. */
@NullMarked
package io.intarsia.interop.vmbackup;

import org.jspecify.annotations.NullMarked;
