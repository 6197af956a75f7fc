/**
 * What was written to a live image: layers of blocks. Specified in
 * docs/internals/formats/overlay.md.
 */
@NullMarked
package io.intarsia.live.overlay;

import org.jspecify.annotations.NullMarked;
