package io.intarsia.boot.qemu;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.boot.machine.Architecture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides whether KVM can run an unmodified guest of the host's architecture. */
public final class Kvm {
  private static final Path DEVICE = Path.of("/dev/kvm");

  private static final Obstacle DENIED =
      new Obstacle("this user cannot open " + DEVICE, "add the user to the group kvm");

  private static final Obstacle REFUSED =
      new Obstacle(
          "QEMU cannot create a VM with KVM",
          "stop other hypervisors, such as VirtualBox or VMware, and check the kernel log");

  private Kvm() {}

  /** Why KVM cannot be used. */
  public record Obstacle(String cause, String remedy) {}

  /**
   * Null if KVM works. Access to the device is not enough: software back ends such as {@code
   * kvm_pvm} accept any VM, but stock kernels hang in it. On x86, only Intel's and AMD's back ends
   * use the processor's support.
   */
  public static @Nullable Obstacle obstacle() {
    boolean x86 = Architecture.ofHost() == Architecture.X86;
    String enable =
        "enable "
            + (x86 ? "VT-x or AMD-V" : "virtualization")
            + " in the firmware setup or, in a VM, nested virtualization";
    if (!Files.exists(DEVICE)) {
      return new Obstacle(DEVICE + " does not exist", enable);
    } else if (x86 && (!(isLoaded("kvm_intel") || isLoaded("kvm_amd")) || isLoaded("kvm_pvm"))) {
      return new Obstacle("KVM has no hardware support for x86 guests", enable);
    } else if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
      return DENIED;
    }
    return null;
  }

  /**
   * Like {@link #obstacle}, but also starts an empty VM if QEMU is installed. KVM may refuse to
   * create one, and QEMU then emulates it.
   */
  public static @Nullable Obstacle verify() throws IOException {
    Obstacle obstacle = obstacle();
    if (obstacle != null || !Emulator.ofHost().isInstalled()) {
      return obstacle;
    }
    return Qemu.startEmptyMachine() ? null : REFUSED;
  }

  /** Says why a VM has fallen back to emulation, unless this host has no KVM at all. */
  static void warnOfEmulation(Consumer<String> notes) {
    Obstacle obstacle = obstacle();
    if (obstacle == null) {
      notes.accept(REFUSED.cause() + ", so it uses slow emulation; " + REFUSED.remedy());
    } else if (obstacle.equals(DENIED)) {
      notes.accept(DENIED.cause() + ", so QEMU uses slow emulation; " + DENIED.remedy());
    }
  }

  /** Warns if KVM seemed usable, but a QEMU process that has started its guest does not use it. */
  public static void warnIfRefused(long qemu, Consumer<String> notes) throws IOException {
    if (obstacle() == null
        && !Files.readString(Path.of("/proc/" + qemu + "/maps"), ISO_8859_1).contains("kvm-vcpu")) {
      warnOfEmulation(notes);
    }
  }

  private static boolean isLoaded(String module) {
    return Files.exists(Path.of("/sys/module", module));
  }
}
