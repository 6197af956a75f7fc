/** Brings the database, the host files and the store into agreement, without losing data. */
@NullMarked
package io.intarsia.directory.recovery;

import org.jspecify.annotations.NullMarked;
