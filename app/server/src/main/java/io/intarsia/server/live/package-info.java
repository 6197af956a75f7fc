/** Web pages about live images and nodes. */
@NullMarked
package io.intarsia.server.live;

import org.jspecify.annotations.NullMarked;
