/** Calls into the C library, and their errors and constants. */
@NullMarked
package io.intarsia.bytes.linux;

import org.jspecify.annotations.NullMarked;
