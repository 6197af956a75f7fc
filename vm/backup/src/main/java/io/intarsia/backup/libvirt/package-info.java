/** Talks to libvirt through {@code virsh}, and reads its documents. */
@NullMarked
package io.intarsia.backup.libvirt;

import org.jspecify.annotations.NullMarked;
