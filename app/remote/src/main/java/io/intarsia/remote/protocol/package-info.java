/** What client and server say to each other: calls of a library as lines of JSON. */
@NullMarked
package io.intarsia.remote.protocol;

import org.jspecify.annotations.NullMarked;
