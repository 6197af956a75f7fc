/** Restores a VM from a backup, to live images or to files (docs/guides/restore.md). */
@NullMarked
package io.intarsia.backup.restore;

import org.jspecify.annotations.NullMarked;
