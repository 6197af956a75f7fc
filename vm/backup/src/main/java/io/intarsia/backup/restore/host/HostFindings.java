package io.intarsia.backup.restore.host;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The results of checking a definition against this host.
 *
 * @param changes what was adapted
 * @param obstacles what prevents the VM from starting, each with a remedy
 */
public record HostFindings(Set<String> changes, Set<String> obstacles) {
  public HostFindings() {
    this(new LinkedHashSet<>(), new LinkedHashSet<>());
  }
}
