/** What every request passes: its user, limits, addresses and errors. */
@NullMarked
package io.intarsia.server.http;

import org.jspecify.annotations.NullMarked;
