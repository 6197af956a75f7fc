/** Documents of the library by address. */
@NullMarked
package io.intarsia.server.api;

import org.jspecify.annotations.NullMarked;
