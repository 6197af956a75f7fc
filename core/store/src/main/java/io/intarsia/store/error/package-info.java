/** The exceptions of a store. */
@NullMarked
package io.intarsia.store.error;

import org.jspecify.annotations.NullMarked;
