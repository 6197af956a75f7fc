/** The library of a server as one of this process. Knows no web server. */
@NullMarked
package io.intarsia.remote.client;

import org.jspecify.annotations.NullMarked;
