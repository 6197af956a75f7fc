/** The states of versions, and the rules that keep the default version a released one. */
@NullMarked
package io.intarsia.library.release;

import org.jspecify.annotations.NullMarked;
