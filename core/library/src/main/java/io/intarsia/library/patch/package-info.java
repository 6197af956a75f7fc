/** How text files differ between two versions, line by line. */
@NullMarked
package io.intarsia.library.patch;

import org.jspecify.annotations.NullMarked;
