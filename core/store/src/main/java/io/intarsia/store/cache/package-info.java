/**
 * The read cache: decompressed frames in files that all processes of a host share. Specified in
 * docs/internals/formats/read-cache.md. No failure here may fail a read or a write of the store.
 */
@NullMarked
package io.intarsia.store.cache;

import org.jspecify.annotations.NullMarked;
