/** Live images: writable disks that begin as a stored version or empty. */
@NullMarked
package io.intarsia.live;

import org.jspecify.annotations.NullMarked;
