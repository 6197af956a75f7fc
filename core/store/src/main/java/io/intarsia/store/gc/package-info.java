/** Garbage collection and defragmentation. */
@NullMarked
package io.intarsia.store.gc;

import org.jspecify.annotations.NullMarked;
