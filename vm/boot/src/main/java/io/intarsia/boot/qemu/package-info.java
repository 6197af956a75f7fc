/** Runs clones of a version's disks in QEMU, without root or libvirt. */
@NullMarked
package io.intarsia.boot.qemu;

import org.jspecify.annotations.NullMarked;
