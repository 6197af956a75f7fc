/**
 * Pictures of which a server rebuilds the details without seeing them: {@link
 * io.intarsia.pictures.Owner} senses and recovers them, {@link io.intarsia.pictures.Solver} is the
 * server's part. See docs/guides/pictures.md and docs/internals/formats/picture.md.
 */
@NullMarked
package io.intarsia.pictures;

import org.jspecify.annotations.NullMarked;
