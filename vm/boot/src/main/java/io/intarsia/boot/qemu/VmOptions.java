package io.intarsia.boot.qemu;

import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.machine.Machine;
import io.intarsia.boot.machine.Machine.Firmware;
import org.jspecify.annotations.Nullable;

/**
 * The user's choices for a VM.
 *
 * @param cpus null for two with KVM, and one with emulation
 * @param firmware null to detect it
 * @param allowKvm false to force emulation
 */
public record VmOptions(
    long memoryBytes, @Nullable Integer cpus, @Nullable Firmware firmware, boolean allowKvm) {
  public static final VmOptions DEFAULT = new VmOptions(2L << 30, null, null, true);

  public VmOptions withFirmware(@Nullable Firmware other) {
    return new VmOptions(memoryBytes, cpus, other, allowKvm);
  }

  /** Whether the VM will try KVM on this host. */
  public boolean usesKvm(Machine machine) {
    return wantsKvm(machine) && Kvm.obstacle() == null;
  }

  boolean wantsKvm(Machine machine) {
    return allowKvm && machine.architecture() == Architecture.ofHost();
  }
}
