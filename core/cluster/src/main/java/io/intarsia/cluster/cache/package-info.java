/** The host-local cache of blobs. */
@NullMarked
package io.intarsia.cluster.cache;

import org.jspecify.annotations.NullMarked;
