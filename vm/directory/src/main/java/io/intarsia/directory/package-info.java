/** A POSIX file system whose files are deduplicated in a store while they are in use. */
@NullMarked
package io.intarsia.directory;

import org.jspecify.annotations.NullMarked;
