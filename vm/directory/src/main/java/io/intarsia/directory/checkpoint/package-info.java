/** Saves the names, attributes and small files in the store, and reads them back. */
@NullMarked
package io.intarsia.directory.checkpoint;

import org.jspecify.annotations.NullMarked;
