package io.intarsia.cli.command;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.fuse.kernel.ForeignProgram;
import io.intarsia.nbd.ListenAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.Map;

/** The shell command of {@code nbd --run}. Its variables are those of nbdkit-captive(1). */
final class CaptiveCommand {
  private CaptiveCommand() {}

  /**
   * Returns the command's exit status. If a signal ends this process, the command is stopped first,
   * and the server then shuts down normally.
   */
  static int run(String command, ListenAddress server, String export, boolean tls)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "--", command);
    ProgramOutput.inherited(ProgramInput.inherited(builder));
    Map<String, String> variables = builder.environment();
    ForeignProgram.restoreEnvironment(variables);
    variables.put("uri", server.uri(export, tls));
    variables.put("nbd", server.uri(export, tls));
    variables.put("exportname", export);
    variables.put(
        "unixsocket",
        server.address() instanceof UnixDomainSocketAddress unix ? unix.getPath().toString() : "");
    variables.put(
        "port",
        server.address() instanceof InetSocketAddress inet ? String.valueOf(inet.getPort()) : "");
    // Through libvirt, libguestfs would run QEMU as a user who cannot open the socket.
    variables.putIfAbsent("LIBGUESTFS_BACKEND", "direct");
    Signals.extendGracePeriod();
    try {
      return ForeignProgram.runGracefully(builder);
    } catch (InterruptedException e) {
      return ExitStatus.FAILED; // a pending interrupt would abort the final flush
    }
  }
}
