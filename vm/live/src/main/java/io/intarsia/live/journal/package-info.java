/**
 * Copies the writes to a cluster's live images into their journals. Specified in
 * docs/internals/formats/journal.md.
 */
@NullMarked
package io.intarsia.live.journal;

import org.jspecify.annotations.NullMarked;
