package io.intarsia.boot.qemu;

import java.nio.file.Files;
import java.nio.file.Path;

/** Decides whether KVM can run an unmodified x86 guest. */
final class Kvm {
  private Kvm() {}

  /**
   * Access to the device is not enough: software back ends such as {@code kvm_pvm} accept any VM,
   * but stock kernels hang in it. Only Intel's and AMD's back ends use the processor's support.
   */
  static boolean works() {
    Path device = Path.of("/dev/kvm");
    return Files.isReadable(device)
        && Files.isWritable(device)
        && (isLoaded("kvm_intel") || isLoaded("kvm_amd"))
        && !isLoaded("kvm_pvm");
  }

  private static boolean isLoaded(String module) {
    return Files.exists(Path.of("/sys/module", module));
  }
}
