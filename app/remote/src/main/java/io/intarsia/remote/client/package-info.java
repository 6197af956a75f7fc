/** The client for remote libraries. It does not depend on the web server. */
@NullMarked
package io.intarsia.remote.client;

import org.jspecify.annotations.NullMarked;
