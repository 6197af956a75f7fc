/** Host files that an image's programs may read, and that must be stored nowhere. */
@NullMarked
package io.intarsia.maintain.bind;

import org.jspecify.annotations.NullMarked;
