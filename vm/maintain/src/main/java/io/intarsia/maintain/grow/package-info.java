/** Grows a disk's last partition and its file system. */
@NullMarked
package io.intarsia.maintain.grow;

import org.jspecify.annotations.NullMarked;
