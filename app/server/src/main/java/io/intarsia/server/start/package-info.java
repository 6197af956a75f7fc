/** The start page, and the pages that its lines lead to. */
@NullMarked
package io.intarsia.server.start;

import org.jspecify.annotations.NullMarked;
