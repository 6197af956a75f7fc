package io.intarsia.backup.restore.definition;

import java.util.Set;

/**
 * What libvirt has where a VM is restored.
 *
 * @param names of all VMs, running or not
 * @param uuids of these VMs, in lower case
 * @param macs of their network cards, in lower case
 * @param emulators the programs that libvirt itself chooses from
 */
public record Host(Set<String> names, Set<String> uuids, Set<String> macs, Set<String> emulators) {}
