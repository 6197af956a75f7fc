/** Defines the VM of a backup again, on live images or on files (docs/guides/restore.md). */
@NullMarked
package io.intarsia.backup.restore;

import org.jspecify.annotations.NullMarked;
