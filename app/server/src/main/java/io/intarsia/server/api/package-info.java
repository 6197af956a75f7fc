/** The HTTP API. */
@NullMarked
package io.intarsia.server.api;

import org.jspecify.annotations.NullMarked;
