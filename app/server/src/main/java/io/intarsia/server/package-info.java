/** The multi-user server, assembled from the subpackages. */
@NullMarked
package io.intarsia.server;

import org.jspecify.annotations.NullMarked;
