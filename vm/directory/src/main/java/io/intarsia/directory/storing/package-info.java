/** Moves what was written into the library, in the background. */
@NullMarked
package io.intarsia.directory.storing;

import org.jspecify.annotations.NullMarked;
