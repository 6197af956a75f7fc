package io.intarsia.cli.command.disks;

import io.intarsia.cli.command.DiskServerCommand;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.Intarsia;
import org.jspecify.annotations.Nullable;

public final class NbdCommand extends DiskServerCommand {
  public NbdCommand(Intarsia program) {
    super(
        program,
        "--listen",
        "Serve versions and live images to QEMU and other NBD clients.",
        "The server runs until you press Ctrl-C or send SIGTERM, or until the command of --run ends. It flushes all"
            + " writes to disk before it exits. A client that reconnects gets the disk that it had, or an error.");
    examples(
        "intarsia nbd live/vm1  # Serve a writable disk to a VM",
        "intarsia nbd debian@2 --listen unix:debian.sock",
        "intarsia nbd debian@2 --run 'nbdinfo --map \"$uri\"'",
        "intarsia nbd --listen 0.0.0.0:10809 --tls-cert server.pem --tls-key server.key",
        "nbdcopy 'nbd+unix:///debian@2?socket=debian.sock' debian.raw");
  }

  @Override
  protected @Nullable Node node() {
    return null;
  }
}
