/** The client-server protocol: library calls as lines of JSON. */
@NullMarked
package io.intarsia.remote.protocol;

import org.jspecify.annotations.NullMarked;
