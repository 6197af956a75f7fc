package io.intarsia.cli.command;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.live.AutoCommits;
import io.intarsia.live.JournalWatch;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveWatch;
import io.intarsia.live.move.MoveTiming;
import io.intarsia.live.move.NodeDisks;
import io.intarsia.nbd.BootedExports;
import io.intarsia.nbd.ClientRecords;
import io.intarsia.nbd.Exports;
import io.intarsia.nbd.LibraryExports;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.NbdServer;
import io.intarsia.nbd.ServedLiveImage;
import io.intarsia.nbd.SystemdReadiness;
import io.intarsia.nbd.SystemdSocket;
import io.intarsia.nbd.TlsIdentity;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The options and the NBD server that {@code nbd} and {@code node} share. */
public abstract class DiskServerCommand extends LibraryCommand {
  private static final int MAX_SHOWN = 20;

  private final Argument<List<String>> exports =
      parameters(
          "EXPORT",
          text -> text,
          "A disk to export: NAME@V for a read-only version, or live/NAME for a"
              + " writable live image.",
          "Without @V, each new client gets the default version. Default: everything in the"
              + " store.");
  private final Argument<String> command =
      option(
          "--run",
          "COMMAND",
          "Serve only while this shell command runs, and exit with its status. In COMMAND, $uri is"
              + " the URI of the first export, and $unixsocket or $port is the server's address.");
  private final Argument<String> socketUser =
      option(
          "--socket-user",
          "USER",
          "Set the owner of the Unix socket to USER, such as libvirt's QEMU user. Requires root.");
  private final Argument<Boolean> readOnly = flag("--read-only", "Export live images read-only.");
  private final Argument<Boolean> single =
      flag("--single", "Allow only one client at a time for each live image.");
  private final Argument<Boolean> shared =
      flag(
          "--shared",
          "Let several processes write to a live image at once, as for a cluster file system.");
  private final Argument<Boolean> commitOnClose =
      flag(
          "--commit-on-close",
          "When this NBD server exits, commit each live image that was modified. With --run, do so"
              + " only if the command succeeds.");
  private final Argument<Path> certificate =
      fileOption(
          "--tls-cert",
          "Require TLS, using this certificate (PEM, followed by any intermediate certificates).");
  private final Argument<Path> key =
      fileOption("--tls-key", "The private key for the certificate (PEM).");
  private final Argument<Path> authority =
      fileOption("--tls-ca", "Accept only clients with a certificate signed by this CA (PEM).");
  private final Argument<Boolean> insecure =
      flag(
          "--insecure",
          "Allow connections from other hosts without TLS, or a socket that all local users can"
              + " open.");
  private final String listenOption;
  private final Argument<ListenAddress> listen;
  private IoAction beforeStop = () -> {};

  /**
   * @param listenOption the name of the option for the NBD address
   */
  protected DiskServerCommand(Intarsia program, String listenOption, String... description) {
    super(program, description);
    this.listenOption = listenOption;
    this.listen =
        option(
            listenOption,
            "unix:PATH|HOST:PORT",
            DiskServerCommand::address,
            "The address on which to serve disks. Default: the socket passed by systemd, if any;"
                + " otherwise a Unix socket that only you can access.");
  }

  /** The cluster node through which the library reads, if any. */
  protected abstract @Nullable Node node();

  /** How often a node commits its live images by itself; null for never. */
  protected @Nullable Duration commitInterval() {
    return null;
  }

  public static ListenAddress address(String text) {
    return Converters.parsed(() -> ListenAddress.parse(text));
  }

  @Override
  protected void check() {
    if (!command.isAbsent()) {
      program.refuseJson(program.running().getCommandName() + " --run prints the command's output");
    }
    refuseIf(
        certificate.isAbsent() != key.isAbsent(), "--tls-cert and --tls-key must be used together");
    refuseIf(
        certificate.isAbsent() && !authority.isAbsent(),
        "--tls-ca requires --tls-cert and --tls-key");
    refuseIf(single.get() && shared.get(), "--single cannot be used with --shared");
    if (!listen.isAbsent()) {
      checkAddress(listen.get());
    }
    refuseIf(
        !socketUser.isAbsent() && (listen.isAbsent() || !listen.get().isUnix()),
        "--socket-user requires " + listenOption + " unix:PATH");
  }

  private void checkAddress(ListenAddress address) {
    refuseIf(
        !address.isLocal() && certificate.isAbsent() && !insecure.get(),
        address
            + " is reachable from other hosts; add --tls-cert and --tls-key, or --insecure to let"
            + " anyone read and write the disks");
    refuseIf(
        address.isUnix() && !certificate.isAbsent(),
        "TLS requires a HOST:PORT address, not a Unix socket");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    TlsIdentity identity =
        certificate.isAbsent()
            ? null
            : TlsIdentity.load(certificate.get(), key.get(), authority.orNull(), program::note);
    AtomicInteger status = new AtomicInteger(ExitStatus.DONE);
    ClientRecords clients = new ClientRecords(clientDirectory(library), program::note);
    try (LiveWatch watch = LiveWatch.start(LocalServices.of(library), program::note);
        LiveImages live = new LiveImages(library);
        NodeDisks disks = nodeDisks(library, live, clients);
        AutoCommits commits = autoCommits(library, live, disks)) {
      if (!readOnly.get()) {
        JournalWatch.serve(live, program::note);
      }
      beforeStop =
          () -> {
            if (disks != null) {
              disks.awaitHandOvers();
              disks.stopping();
            }
            if (commits != null) {
              commits.stopping();
            }
            watch.stopping();
          };
      LibraryExports offered =
          new LibraryExports(library, live, disks, exports.get(), readOnly.get(), admission());
      for (String name : exports.get()) {
        // Report a wrong name now, not to the first client.
        offered.open(offered.resolve(name).name()).close();
      }
      try (BootedExports booted =
          new BootedExports(offered, LocalServices.of(library).boots(), live)) {
        status.set(listen(booted, clients, identity));
      }
      if (commitOnClose.get() && status.get() == ExitStatus.DONE) {
        live.commitOnClose(version -> {
          program.hint("committed " + version.image() + "@" + version.version());
          version.warnings().forEach(program::note);
          status.accumulateAndGet(ExitStatus.of(version), Math::max);
        });
      } else if (commitOnClose.get()) {
        program.note("nothing was committed, because the command failed");
      }
    }
    return status.get();
  }

  private Exports.Admission admission() {
    if (single.get()) {
      return Exports.Admission.ONE_CONNECTION;
    }
    return shared.get() ? Exports.Admission.ALL : Exports.Admission.ONE_WRITER;
  }

  private @Nullable NodeDisks nodeDisks(
      LibraryServices library, LiveImages live, ClientRecords clients) {
    Node node = node();
    StoreHost host = library.liveRecords().host();
    if (node == null || host == null) {
      return null;
    }
    NodeDisks disks =
        new NodeDisks(
            library,
            live,
            host.calls(),
            clients,
            node.isListening(),
            MoveTiming.DEFAULT,
            program::note);
    node.answer(disks::answer);
    return disks;
  }

  private @Nullable AutoCommits autoCommits(
      LibraryServices library, LiveImages live, @Nullable NodeDisks disks) {
    Duration interval = commitInterval();
    Node node = node();
    if (interval == null || disks == null || node == null) {
      return null;
    }
    AutoCommits commits = AutoCommits.start(library, live, interval, disks::vms, program::note);
    node.reportCommits(commits::state);
    return commits;
  }

  /** Serves on the address that applies, and returns the exit status. */
  private int listen(Exports offered, ClientRecords clients, @Nullable TlsIdentity identity)
      throws IOException {
    if (!listen.isAbsent()) {
      return listen(listen.get(), offered, clients, identity);
    }
    if (!command.isAbsent()) {
      Path directory = Files.createTempDirectory("intarsia-nbd");
      try {
        return listen(
            ListenAddress.ofSocket(directory.resolve("socket")), offered, clients, identity);
      } finally {
        FileTrees.delete(directory);
      }
    }
    ServerSocketChannel given = SystemdSocket.take(program.streams().environment());
    return given == null
        ? listen(ownSocket(), offered, clients, identity)
        : serve(given, offered, clients, identity);
  }

  private int listen(
      ListenAddress address, Exports offered, ClientRecords clients, @Nullable TlsIdentity identity)
      throws IOException {
    ServerSocketChannel own = address.bind();
    try (own) {
      if (!socketUser.isAbsent()) {
        address.giveTo(socketUser.get());
      }
      return serve(own, offered, clients, identity);
    } finally {
      address.remove();
    }
  }

  private int serve(
      ServerSocketChannel listener,
      Exports offered,
      ClientRecords clients,
      @Nullable TlsIdentity identity)
      throws IOException {
    ListenAddress address = new ListenAddress(listener.getLocalAddress());
    checkAddress(address);
    if (identity == null && !insecure.get()) {
      checkLocalAccess(address);
    }
    try (NbdServer server = NbdServer.start(listener, offered, clients, identity, program::note)) {
      SystemdReadiness.report(program.streams().environment());
      if (!command.isAbsent()) {
        String first = exports.get().isEmpty() ? "" : exports.get().getFirst();
        int status =
            KeyWatch.during(
                program,
                library(),
                program::note,
                () -> CaptiveCommand.run(command.get(), address, first, identity != null));
        if (status == ExitStatus.DONE && commitOnClose.get() && !server.awaitDisconnection()) {
          program.note("the command left a client connected, which may not have finished writing");
          return ExitStatus.FAILED;
        }
        return status;
      }
      printAddresses(address, offered, identity != null);
      try (Closeable _ = beforeStop::run) {
        return KeyWatch.await(program, library(), Signals::forever);
      }
    }
  }

  /** A TCP port is the user's choice, but systemd opens a Unix socket to everyone by default. */
  private void checkLocalAccess(ListenAddress address) throws IOException {
    if (address.isOpenToAllUsers()) {
      String danger =
          "any user on this host can connect to " + address + " and access all exported disks; ";
      if (address.isUnix()) {
        throw new LibraryException(
            danger + "set SocketMode=0600 in the systemd socket unit, or add --insecure");
      }
      program.note(danger + "use a Unix socket to restrict access to yourself");
    }
  }

  /** A socket in a directory that no other user can open. */
  private ListenAddress ownSocket() throws IOException {
    String runtime = program.streams().environment().get("XDG_RUNTIME_DIR");
    return ListenAddress.ofSocket(
        runtime == null || runtime.isEmpty()
            ? Files.createTempDirectory("intarsia-nbd").resolve("socket")
            : Path.of(runtime, "intarsia-nbd.sock"));
  }

  /** Where a server records its clients' disks: in the store, unless that is read-only. */
  private Path clientDirectory(LibraryServices library) {
    return Files.isWritable(library.directory())
        ? ServedLiveImage.clientDirectory(library)
        : program.userDirectory("XDG_STATE_HOME", ".local/state").resolve("nbd");
  }

  /** The first of these exports, each with its version number. */
  private static List<String> shownNames(Exports offered, List<String> names) {
    List<String> shown = new ArrayList<>();
    for (String name : names.subList(0, Math.min(names.size(), MAX_SHOWN))) {
      try {
        shown.add(offered.resolve(name).name());
      } catch (IOException e) {
        DebugLog.ignored("an export has gone since it was listed", e);
      }
    }
    return shown;
  }

  private void printAddresses(ListenAddress address, Exports offered, boolean tls)
      throws IOException {
    List<String> names = offered.names();
    List<String> shown = shownNames(offered, names);
    Node node = node();
    printResult(
        () ->
            node == null
                ? new NbdJson(address.toString())
                : new NodeStartedJson(address.toString(), node.address(), node.isConnected()),
        text -> {
          if (node != null) {
            text.line("node " + node.address());
            if (!node.isConnected()) {
              text.line("the database is unreachable; this node is serving from its cached state");
            }
          }
          text.line("listening on " + address + "; press Ctrl-C to stop");
          for (String name : shown) {
            text.line("  " + address.uri(name, tls));
          }
          if (names.size() > MAX_SHOWN) {
            text.line("  and " + (names.size() - MAX_SHOWN) + " more");
          }
          if (!shown.isEmpty() && !tls) {
            String first = shown.getFirst();
            boolean writable = first.startsWith("live/") && !readOnly.get();
            text.line("for QEMU:")
                .line(
                    "  -drive 'file="
                        + address.uri(first, false).replace(",", ",,")
                        + ",format=raw,if=virtio,discard=unmap,file.reconnect-delay=60"
                        + (writable ? "'" : ",snapshot=on'"));
          }
        });
  }

  /// @param listen `unix:PATH` or `HOST:PORT`
  private record NbdJson(String listen) {}

  /// @param listen where disks are served: `unix:PATH` or `HOST:PORT`
  /// @param node as in [node](#node)
  /// @param connected whether the database is reachable
  private record NodeStartedJson(String listen, String node, boolean connected) {}
}
