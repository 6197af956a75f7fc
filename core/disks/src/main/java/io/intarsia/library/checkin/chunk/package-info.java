/** Splits a planned disk into runs, and the runs into fingerprinted pieces. */
@NullMarked
package io.intarsia.library.checkin.chunk;

import org.jspecify.annotations.NullMarked;
