/** What a backup of a VM has beside its disks. */
@NullMarked
package io.intarsia.backup;

import org.jspecify.annotations.NullMarked;
