/** The debug log, and counters of the work done. */
@NullMarked
package io.intarsia.bytes.debug;

import org.jspecify.annotations.NullMarked;
