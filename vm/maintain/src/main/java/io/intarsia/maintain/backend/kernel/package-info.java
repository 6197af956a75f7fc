/** The back end for trusted images: the host's own kernel, with loop devices on FUSE files. */
@NullMarked
package io.intarsia.maintain.backend.kernel;

import org.jspecify.annotations.NullMarked;
