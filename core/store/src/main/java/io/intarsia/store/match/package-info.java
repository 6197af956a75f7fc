/** Finds blocks at any position in stored chunks, using the anchors of the index. */
@NullMarked
package io.intarsia.store.match;

import org.jspecify.annotations.NullMarked;
