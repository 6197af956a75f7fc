/** What this host has read of the blobs. */
@NullMarked
package io.intarsia.cluster.cache;

import org.jspecify.annotations.NullMarked;
