/** See docs/internals/architecture.md. */
@NullMarked
package io.intarsia.catalog;

import org.jspecify.annotations.NullMarked;
