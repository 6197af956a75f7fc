/** Reports the parts of versions whose files could not be read. */
@NullMarked
package io.intarsia.library.coverage;

import org.jspecify.annotations.NullMarked;
