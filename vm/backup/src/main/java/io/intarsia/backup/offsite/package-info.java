/** Copies the backups to another store, and verifies and expires the copies. */
@NullMarked
package io.intarsia.backup.offsite;

import org.jspecify.annotations.NullMarked;
