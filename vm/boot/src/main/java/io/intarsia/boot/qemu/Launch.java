package io.intarsia.boot.qemu;

import io.intarsia.boot.machine.Machine;
import java.util.List;

/**
 * Everything that determines a QEMU command.
 *
 * @param outbound whether the guest may open connections, through a {@code VmNetwork} that is open
 *     in the scratch directory; otherwise it only gets an address
 * @param seed whether to attach {@link #SEED} as a NoCloud disk for cloud-init
 * @param credential whether to pass {@link #TMPFILES} to systemd
 */
public record Launch(
    Machine machine,
    VmOptions options,
    boolean outbound,
    List<Forward> forwards,
    boolean seed,
    boolean credential) {
  /** A disk image in the VM's {@link ScratchDirectory}, named after its volume label. */
  public static final String SEED = "CIDATA.img";

  /** A file in the VM's {@link ScratchDirectory}. */
  public static final String TMPFILES = "tmpfiles.extra";

  /** Forwards a TCP port of the host's loopback address; host port 0 is any free port. */
  public record Forward(int hostPort, int guestPort) {}
}
