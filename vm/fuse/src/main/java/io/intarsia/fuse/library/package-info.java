/** Images, versions, their disks and files, and live images as nodes of a directory tree. */
@NullMarked
package io.intarsia.fuse.library;

import org.jspecify.annotations.NullMarked;
