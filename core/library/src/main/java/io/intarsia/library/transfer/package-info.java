/** Versions on their way from one store to another: only what the other one has not. */
@NullMarked
package io.intarsia.library.transfer;

import org.jspecify.annotations.NullMarked;
