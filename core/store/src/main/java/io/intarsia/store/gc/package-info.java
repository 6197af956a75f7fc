/** Garbage collection: frees what no version needs, and brings together what is read together. */
@NullMarked
package io.intarsia.store.gc;

import org.jspecify.annotations.NullMarked;
