/** Tests the Cockpit page of an installed package, in a container with systemd and libvirt. */
@NullMarked
package io.intarsia.cockpit;

import org.jspecify.annotations.NullMarked;
