/** What was written to a live image: layers of blocks. Specified in docs/formats/overlay.md. */
@NullMarked
package io.intarsia.live.overlay;

import org.jspecify.annotations.NullMarked;
