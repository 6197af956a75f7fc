/** The start page and its detail pages. */
@NullMarked
package io.intarsia.server.start;

import org.jspecify.annotations.NullMarked;
