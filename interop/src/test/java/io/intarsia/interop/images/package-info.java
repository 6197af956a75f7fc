/** Tests of the commands of {@code intarsia help images}. */
@NullMarked
package io.intarsia.interop.images;

import org.jspecify.annotations.NullMarked;
