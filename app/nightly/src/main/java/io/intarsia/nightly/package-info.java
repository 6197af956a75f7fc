/** The nightly job: its steps, its record in the store, and its notifications. */
@NullMarked
package io.intarsia.nightly;

import org.jspecify.annotations.NullMarked;
