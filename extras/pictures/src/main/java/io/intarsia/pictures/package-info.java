/**
 * Pictures of which a server rebuilds the details without seeing them: {@link
 * io.intarsia.pictures.Owner} senses and recovers them, {@link io.intarsia.pictures.Solver} is the
 * server's part. See docs/pictures.md and docs/formats/picture.md.
 */
@NullMarked
package io.intarsia.pictures;

import org.jspecify.annotations.NullMarked;
