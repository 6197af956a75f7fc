/** What a store remembers about its mirrors. */
@NullMarked
package io.intarsia.library.mirror;

import org.jspecify.annotations.NullMarked;
