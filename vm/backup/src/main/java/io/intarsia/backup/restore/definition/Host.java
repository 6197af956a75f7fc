package io.intarsia.backup.restore.definition;

import java.util.Set;

/**
 * The VMs and emulators on the host that a VM is restored to.
 *
 * @param names of all VMs, running or not
 * @param uuids of these VMs, in lower case
 * @param macs of their NICs, in lower case
 * @param emulators the programs that libvirt itself chooses from
 */
public record Host(Set<String> names, Set<String> uuids, Set<String> macs, Set<String> emulators) {}
