/** Which live images there are, and what they stand on. Their bytes are in the module live. */
@NullMarked
package io.intarsia.library.live;

import org.jspecify.annotations.NullMarked;
