/** The host-local cache of ranges of a cluster's or a mirror's blobs. */
@NullMarked
package io.intarsia.store.range;

import org.jspecify.annotations.NullMarked;
