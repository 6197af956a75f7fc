/** Tests of overlays against arrays of bytes. */
@NullMarked
package io.intarsia.live.overlay;

import org.jspecify.annotations.NullMarked;
