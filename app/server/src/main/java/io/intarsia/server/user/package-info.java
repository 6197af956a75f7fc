/** Authentication. */
@NullMarked
package io.intarsia.server.user;

import org.jspecify.annotations.NullMarked;
