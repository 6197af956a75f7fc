/** The files of all versions in one compact index, which searches read instead of the trees. */
@NullMarked
package io.intarsia.library.index;

import org.jspecify.annotations.NullMarked;
