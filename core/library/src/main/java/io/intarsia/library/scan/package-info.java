/** Has programs of others look at stored contents, at each one once. */
@NullMarked
package io.intarsia.library.scan;

import org.jspecify.annotations.NullMarked;
