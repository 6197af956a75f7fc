/**
 * Live images whose file systems the kernel mounts: their partitions appear as files by FUSE, and
 * loop devices stand on these.
 */
@NullMarked
package io.intarsia.maintain.mount;

import org.jspecify.annotations.NullMarked;
