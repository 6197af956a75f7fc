/** Remote calls of the library. */
@NullMarked
package io.intarsia.server.remote;

import org.jspecify.annotations.NullMarked;
