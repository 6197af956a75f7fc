/** Storage of immutable blobs and small values. */
@NullMarked
package io.intarsia.store.blob;

import org.jspecify.annotations.NullMarked;
