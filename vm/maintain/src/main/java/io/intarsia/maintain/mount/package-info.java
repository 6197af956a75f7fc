/** Mounts live images through loop devices on partition files that FUSE provides. */
@NullMarked
package io.intarsia.maintain.mount;

import org.jspecify.annotations.NullMarked;
