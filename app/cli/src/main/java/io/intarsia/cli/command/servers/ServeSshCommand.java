package io.intarsia.cli.command.servers;

import io.intarsia.catalog.AccessRight;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.AtMost;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.ssh.SshAddress;
import io.intarsia.remote.ssh.SshRelay;
import io.intarsia.server.LibraryServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** The server side of an {@code ssh://} store. */
public final class ServeSshCommand extends LibraryCommand {
  private final Argument<Boolean> appendOnly =
      flag(
          "--append-only",
          "Let the client read images and add versions, but not remove or change anything.");

  public ServeSshCommand(Intarsia program) {
    super(
        program,
        "Serve the store to one ssh:// client.",
        "You do not run this command yourself: a client that uses --store ssh://HOST/PATH starts it through ssh. To"
            + " restrict an SSH key to one store, put the example below into the key's command=\"...\" option in"
            + " authorized_keys.");
    withoutOtherStoreWarning();
    withoutJson();
    examples("intarsia --store /srv/off-site serve-ssh --append-only");
  }

  @Override
  protected void check() {
    program.refuseJson("serve-ssh uses a binary protocol");
    refuseIf(
        program.streams().outIsTerminal(),
        "serve-ssh is not meant to be run by hand; on the client, use --store ssh://HOST/PATH");
  }

  /** With a forced command, the client's own command is only compared, never used. */
  @Override
  protected LibraryServices open() throws IOException {
    Path store = program.stores().storeDirectory();
    String command = program.streams().environment().get("SSH_ORIGINAL_COMMAND");
    if (command != null) {
      String requested = SshAddress.storeOf(command);
      if (requested == null || !Path.of(requested).toAbsolutePath().normalize().equals(store)) {
        throw new LibraryException("this SSH key is restricted to the store " + store);
      }
    }
    return super.open();
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    LocalServices.of(library).openKeys(); // fails before the greeting if the key is missing
    AtMost limit = appendOnly.get() ? new AtMost(AccessRight.WRITE, Set.of()) : AtMost.ALL;
    Principal user = new Principal(Principal.ofProcess().name(), Set.of(), true, limit);
    Streams streams = program.streams();
    Path directory = Files.createTempDirectory("intarsia-ssh-"); // only its owner can enter it
    Path socket = directory.resolve("socket");
    try (LibraryServer _ =
        LibraryServer.startForUser(LocalServices.of(library), socket, user, program::note)) {
      Signals.await(() -> SshRelay.run(streams.in(), streams.out(), socket));
    } finally {
      Files.deleteIfExists(directory);
    }
    return ExitStatus.DONE;
  }
}
