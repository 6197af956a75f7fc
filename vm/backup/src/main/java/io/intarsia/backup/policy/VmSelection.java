package io.intarsia.backup.policy;

import io.intarsia.backup.take.Vm;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies {@code backup --exclude} and {@code --set} to the VMs of a host.
 *
 * @param exclusions each {@code VM} or {@code VM:DISK}
 * @param settings each {@code VM:KEY=VALUE,...}
 */
public record VmSelection(List<Vm> candidates, List<String> exclusions, List<String> settings) {

  /** The VMs that are not excluded. Their settings may still skip them. */
  public List<Vm> included() {
    return candidates.stream().filter(vm -> exclusions.stream().noneMatch(vm::is)).toList();
  }

  public List<String> excludedDisks(Vm vm) {
    List<String> disks = new ArrayList<>();
    for (String word : exclusions) {
      if (vm.is(VmOverrides.vmOf(word))) {
        disks.add(word.substring(word.lastIndexOf(':') + 1));
      }
    }
    return disks;
  }

  public VmOverrides settingsOf(Vm vm) {
    return VmOverrides.of(vm, settings);
  }

  /** A warning for each exclusion that matches no candidate. */
  public List<String> exclusionWarnings() {
    List<String> warnings = new ArrayList<>();
    for (String word : exclusions) {
      if (candidates.stream().noneMatch(vm -> vm.is(word) || vm.is(VmOverrides.vmOf(word)))) {
        warnings.add("--exclude " + word + " does not match any VM to back up");
      }
    }
    return warnings;
  }

  /** A warning for each setting that is invalid or matches none of the known VMs. */
  public List<String> settingWarnings(List<Vm> known) {
    List<String> warnings = new ArrayList<>();
    for (String word : settings) {
      boolean valid = VmOverrides.isValid(word);
      if (!valid || known.stream().noneMatch(vm -> vm.is(VmOverrides.vmOf(word)))) {
        String why =
            valid
                ? " does not match any VM"
                : " has an invalid key or value (see 'intarsia help backup')";
        warnings.add(
            "--set " + word + why + "; old backups will be kept until this option is fixed");
      }
    }
    return warnings;
  }
}
