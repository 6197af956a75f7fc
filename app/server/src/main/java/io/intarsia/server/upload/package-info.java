/** Image files that come to the server in pieces, until a check-in takes them. */
@NullMarked
package io.intarsia.server.upload;

import org.jspecify.annotations.NullMarked;
