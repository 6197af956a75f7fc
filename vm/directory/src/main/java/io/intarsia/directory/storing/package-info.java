/** Moves what was written into the library. */
@NullMarked
package io.intarsia.directory.storing;

import org.jspecify.annotations.NullMarked;
