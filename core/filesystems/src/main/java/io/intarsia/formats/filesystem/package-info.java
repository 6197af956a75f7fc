/** Read-only access to file systems: inodes, directories, extents and free space. */
@NullMarked
package io.intarsia.formats.filesystem;

import org.jspecify.annotations.NullMarked;
