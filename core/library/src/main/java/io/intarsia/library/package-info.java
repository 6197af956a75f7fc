/** See docs/internals/architecture.md. */
@NullMarked
package io.intarsia.library;

import org.jspecify.annotations.NullMarked;
