/** From a version to a disk image file, beginning with what is near. */
@NullMarked
package io.intarsia.library.deploy;

import org.jspecify.annotations.NullMarked;
