/**
 * Checks a VM's definition against the host that restores it, and adapts it where possible. Decides
 * by libvirt's <a href="https://libvirt.org/formatcaps.html">host</a> and <a
 * href="https://libvirt.org/formatdomaincaps.html">domain</a> capabilities and by exit statuses.
 */
@NullMarked
package io.intarsia.backup.restore.host;

import org.jspecify.annotations.NullMarked;
