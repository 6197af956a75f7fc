/** Backs up VMs of libvirt, running or off. */
@NullMarked
package io.intarsia.backup.take;

import org.jspecify.annotations.NullMarked;
