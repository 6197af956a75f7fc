/** Opens a mirror in place, read-only. Specified in docs/internals/formats/mirror.md. */
@NullMarked
package io.intarsia.mirror.read;

import org.jspecify.annotations.NullMarked;
