/** Starts and logs child processes. */
@NullMarked
package io.intarsia.bytes.process;

import org.jspecify.annotations.NullMarked;
