/** Request handling shared by all endpoints: authentication, limits, paths and errors. */
@NullMarked
package io.intarsia.server.http;

import org.jspecify.annotations.NullMarked;
