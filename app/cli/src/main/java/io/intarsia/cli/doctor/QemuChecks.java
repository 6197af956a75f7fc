package io.intarsia.cli.doctor;

import io.intarsia.boot.machine.Architecture;
import io.intarsia.boot.qemu.Emulator;
import io.intarsia.boot.qemu.Kvm;
import io.intarsia.boot.qemu.Ovmf;
import io.intarsia.boot.qemu.Qemu;
import io.intarsia.boot.qemu.Shares;
import io.intarsia.bytes.IoAction;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.util.List;

/** Checks KVM, QEMU and its firmware. A host that only stores images needs none of them. */
final class QemuChecks {
  private QemuChecks() {}

  static Finding kvm() {
    Kvm.Obstacle obstacle;
    try {
      obstacle = Kvm.verify();
    } catch (IOException e) {
      return Finding.skipped("QEMU starts no VM, so KVM was not tried");
    }
    return obstacle == null
        ? Finding.ok("available")
        : Finding.warning(obstacle.cause() + ", so VMs use slow emulation", obstacle.remedy());
  }

  static Finding emulator() throws IOException {
    Emulator emulator = Emulator.ofHost();
    if (!emulator.isInstalled()) {
      return Finding.warning(
          "QEMU is not installed; run, test-boot and edit need it", emulator.provider().advice());
    }
    String found = emulator.program() + ": " + version(emulator.program());
    try {
      Qemu.startEmptyMachine();
    } catch (IOException e) {
      return Finding.failed(found + ", but no VM starts: " + Probe.message(e), null);
    }
    return HostProgram.exists("ssh")
        ? Finding.ok(found)
        : Finding.warning(found + "; run also needs ssh", HostPackage.SSH.advice());
  }

  /** {@code requirement} throws if a part of the VM that opens images is missing. */
  static Finding backend(IoAction requirement) throws IOException {
    String commands = "edit, put, mount --rw, rebase and patch";
    try {
      requirement.run();
    } catch (LibraryException e) {
      return Finding.warning(commands + " cannot open images in a VM", Probe.message(e));
    }
    return Finding.ok(commands + " have what their VM needs");
  }

  static Finding shares() throws IOException {
    return Emulator.ofHost().isInstalled()
        ? shares(Shares.probe())
        : Finding.skipped("run --mount needs QEMU");
  }

  static Finding shares(Shares.Support support) {
    String problem = support.virtiofsProblem();
    if (problem == null) {
      return Finding.ok("run --mount works with virtiofs" + (support.has9p() ? " or 9p" : ""));
    }
    return new Finding(
        Finding.Status.WARNING,
        (support.has9p()
                ? "run --mount works only for guests with 9p, which RHEL and Debian's cloud kernel lack: "
                : "run --mount does not work: this QEMU has no 9p, and ")
            + problem,
        "set up virtiofsd; see 'Shared directories' in docs/guides/run.md");
  }

  static Finding imageTool() throws IOException {
    if (HostProgram.exists("qemu-img")) {
      return Finding.ok(version("qemu-img"));
    }
    boolean isNeeded = HostProgram.exists("virsh");
    return new Finding(
        isNeeded ? Finding.Status.FAILED : Finding.Status.WARNING,
        isNeeded
            ? "qemu-img is not installed"
            : "qemu-img is not installed; backup and restore need it",
        HostPackage.QEMU_IMG.advice());
  }

  private static String version(String program) throws IOException {
    return Probe.output(program, "--version").lines().findFirst().orElse(program);
  }

  static Finding firmware() {
    List<Ovmf> builds = Ovmf.installed(Architecture.ofHost());
    if (builds.isEmpty()) {
      return Finding.warning(
          "no UEFI firmware was found, so run and test-boot can boot only x86 guests that use a BIOS",
          Ovmf.provider(Architecture.ofHost()).advice());
    }
    return Finding.ok(
        builds.getFirst().code()
            + (builds.stream().anyMatch(Ovmf::secure)
                ? "; Secure Boot is available"
                : "; no build supports Secure Boot"));
  }
}
