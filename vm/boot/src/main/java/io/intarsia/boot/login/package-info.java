/** Boots a clone and logs in to it. The entry point is {@code Run}. */
@NullMarked
package io.intarsia.boot.login;

import org.jspecify.annotations.NullMarked;
