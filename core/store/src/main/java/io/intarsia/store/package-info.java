/** Durable storage. See docs/internals/architecture.md and docs/internals/formats/. */
@NullMarked
package io.intarsia.store;

import org.jspecify.annotations.NullMarked;
