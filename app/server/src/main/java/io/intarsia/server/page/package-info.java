/** The web UI. */
@NullMarked
package io.intarsia.server.page;

import org.jspecify.annotations.NullMarked;
