/** An NBD server: disks for QEMU, the kernel and other clients of the protocol. */
@NullMarked
package io.intarsia.nbd;

import org.jspecify.annotations.NullMarked;
