package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import java.util.ArrayList;
import java.util.List;

/** Words a VM's gaps for the job, whose settings accept them in place of the options of backup. */
public record JobGaps(NightlySettings settings, AcceptedGaps accepted) {
  /**
   * @param hasDisks whether the VM has any disk that can be stored
   */
  public List<Gap> of(Vm vm, List<Gap> gaps, boolean hasDisks) {
    List<String> names = new ArrayList<>(settings.of(vm).excludedDisks());
    gaps.forEach(gap -> names.add(gap.name()));
    // Excluding all disks of a VM is a mistake in the settings.
    String acceptance =
        hasDisks
            ? settings.lineFor(vm, Key.EXCLUDE_DISKS, names)
            : settings.lineFor(vm, Key.SKIP, List.of("yes"));
    return accepted.mark(gaps.stream().map(gap -> gap.acceptedBy(acceptance)).toList());
  }
}
