/** The two exceptions that all format readers share. */
@NullMarked
package io.intarsia.formats;

import org.jspecify.annotations.NullMarked;
