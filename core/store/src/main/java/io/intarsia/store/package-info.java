/**
 * The store: what lies where, durably. See docs/internals/architecture.md; the bytes on disk are
 * specified in docs/internals/formats/.
 */
@NullMarked
package io.intarsia.store;

import org.jspecify.annotations.NullMarked;
