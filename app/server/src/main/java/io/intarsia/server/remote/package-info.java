/** Calls of the library by other processes. */
@NullMarked
package io.intarsia.server.remote;

import org.jspecify.annotations.NullMarked;
