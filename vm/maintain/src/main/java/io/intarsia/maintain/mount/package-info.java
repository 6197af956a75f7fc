/** Shows the files of an opened system, or whole disks, to the host's programs through FUSE. */
@NullMarked
package io.intarsia.maintain.mount;

import org.jspecify.annotations.NullMarked;
