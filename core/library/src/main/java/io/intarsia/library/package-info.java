/**
 * The public API of Intarsia. Open or create a store with {@link io.intarsia.library.Libraries},
 * then use {@link io.intarsia.library.Library}. See docs/internals/architecture.md for the design.
 */
@NullMarked
package io.intarsia.library;

import org.jspecify.annotations.NullMarked;
