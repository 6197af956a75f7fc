/** Who is at the other end of a connection. */
@NullMarked
package io.intarsia.server.user;

import org.jspecify.annotations.NullMarked;
