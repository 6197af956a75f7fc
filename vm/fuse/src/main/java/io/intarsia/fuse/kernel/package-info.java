/**
 * The protocol of the kernel on {@code /dev/fuse}, as {@code linux/fuse.h} has it, and mounting.
 */
@NullMarked
package io.intarsia.fuse.kernel;

import org.jspecify.annotations.NullMarked;
