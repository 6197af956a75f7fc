/** How a whole library stands, from one reading of its catalog. */
@NullMarked
package io.intarsia.library.overview;

import org.jspecify.annotations.NullMarked;
