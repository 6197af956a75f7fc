package io.intarsia.maintain.system;

import io.intarsia.boot.qemu.Kvm;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendKind;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.backend.kernel.HostKernel;
import io.intarsia.maintain.backend.vm.SmallVm;
import io.intarsia.maintain.disk.LiveDisk;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Chooses the back end for an image. This is the only way to the host's kernel. */
final class Backends {
  private Backends() {}

  /** The back end, and the end of a sentence that tells the user. */
  record Choice(BackendKind kind, String description) {}

  /**
   * Starts the back end for a live image.
   *
   * @param name what to call the image in messages
   * @param distrust why it is not trusted; null if it is
   */
  static Backend open(
      LiveDisk disk,
      String name,
      @Nullable String distrust,
      BackendOptions options,
      boolean runsPrograms)
      throws IOException {
    Choice choice = choose(options.kind(), name, distrust, Kvm.obstacle(), HostKernel.isUsable());
    options.choices().accept("opening " + name + " " + choice.description());
    return choice.kind() == BackendKind.HOST
        ? HostKernel.open(disk, options)
        : SmallVm.open(disk, options, runsPrograms);
  }

  /**
   * Only root may avoid the slowness of emulation, and only for a trusted image.
   *
   * @param kvm why KVM cannot be used; null if it can
   */
  static Choice choose(
      @Nullable BackendKind requested,
      String name,
      @Nullable String distrust,
      Kvm.@Nullable Obstacle kvm,
      boolean mayMount)
      throws LibraryException {
    if (requested == BackendKind.HOST && distrust != null) {
      throw new LibraryException(
          "the host's kernel must not open %s, which is not trusted: %s; omit '--backend host'"
              .formatted(name, distrust));
    } else if (requested == BackendKind.HOST) {
      return new Choice(BackendKind.HOST, "with the host's kernel");
    } else if (kvm == null) {
      return new Choice(BackendKind.VM, "in a VM");
    } else if (requested == null && mayMount && distrust == null) {
      return new Choice(
          BackendKind.HOST, "with the host's kernel, since it is trusted and KVM is not usable");
    }
    String untrusted =
        requested == null && mayMount ? ", and the version is not trusted: " + distrust : "";
    return new Choice(
        BackendKind.VM, "in an emulated VM, which is slow: " + kvm.cause() + untrusted);
  }
}
