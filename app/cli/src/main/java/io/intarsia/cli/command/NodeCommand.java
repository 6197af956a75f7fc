package io.intarsia.cli.command;

import io.intarsia.cli.terminal.Signals;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.NodeCacheSize;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.live.LiveImages;
import io.intarsia.nbd.BootedExports;
import io.intarsia.nbd.LibraryExports;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.NbdServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

final class NodeCommand extends Subcommand {
  private final Argument<ListenAddress> listen =
      option(
          "--listen",
          "HOST:PORT",
          NodeCommand::reachable,
          "The address at which other nodes can reach this host. Without this option, this node fetches data from"
              + " other nodes but offers none to them.");
  private final Argument<ListenAddress> nbd =
      option(
          "--nbd",
          "unix:PATH|HOST:PORT",
          NodeCommand::local,
          "The address on which to serve disks to local VMs. Default: a Unix socket that only"
              + " you can access.");
  private final Argument<Long> cacheSize =
      option(
          "--cache-size",
          "SIZE",
          Sizes::parseLong,
          "The size of the local cache, such as 200GiB. Default: the size set in the cluster file.");

  NodeCommand(Intarsia program) {
    super(
        program,
        "Serve a cluster's disks to the VMs on this host.",
        "The node caches the data that it reads. When data is not in the cache, the node asks other nodes first and"
            + " then the S3 bucket. If the cluster's database and bucket are unavailable, VMs keep running, using the"
            + " data in the nodes' caches.",
        "The node runs until you press Ctrl-C or send SIGTERM. It flushes all writes to disk before it exits.");
    examples(
        "intarsia --store cluster.toml node --listen 10.0.0.5:8470",
        "intarsia --store cluster.toml node --nbd unix:/run/intarsia-nbd.sock --cache-size 200GiB");
  }

  private static ListenAddress reachable(String text) {
    ListenAddress address = NbdCommand.address(text);
    if (address.address() instanceof InetSocketAddress inet
        && !inet.getAddress().isAnyLocalAddress()) {
      return address;
    }
    throw new TypeConversionException(
        "invalid address '" + text + "': expected a HOST:PORT that other nodes can connect to");
  }

  private static ListenAddress local(String text) {
    ListenAddress address = NbdCommand.address(text);
    if (address.isLocal()) {
      return address;
    }
    throw new TypeConversionException(
        text
            + " is reachable from other hosts; to serve disks to other hosts, use 'intarsia nbd'"
            + " with TLS");
  }

  @Override
  public Integer call() throws IOException {
    ClusterSettings settings = StoreLocator.cluster(program);
    if (!cacheSize.isAbsent()) {
      settings = settings.withCacheBytes(cacheSize.get());
    }
    try (Node node = new Node(settings, program::note)) {
      node.join(listen.isAbsent() ? null : (InetSocketAddress) listen.get().address());
      NodeCacheSize.note(settings, cacheSize.orNull());
      try (LocalServices library =
              LocalServices.of(
                  Libraries.open(node.location(), program.stores().keys(), Principal.ofProcess()));
          LiveImages live = new LiveImages(library);
          BootedExports offered =
              new BootedExports(
                  new LibraryExports(library, live, List.of(), false, false),
                  library.boots(),
                  live,
                  true)) {
        serve(node, offered, NbdCommand.clientDirectory(program, library));
      }
      Node.Traffic traffic = node.traffic();
      program.note(
          "read "
              + Sizes.text(traffic.cache())
              + " from the cache, "
              + Sizes.text(traffic.peers())
              + " from other nodes, "
              + Sizes.text(traffic.store())
              + " from the bucket");
    }
    return ExitStatus.DONE;
  }

  private void serve(Node node, BootedExports offered, Path clients) throws IOException {
    ListenAddress address = nbd.isAbsent() ? NbdCommand.ownSocket(program) : nbd.get();
    ServerSocketChannel listener = address.bind();
    try (listener;
        NbdServer _ = NbdServer.start(listener, offered, clients, null, program::note)) {
      ListenAddress bound = new ListenAddress(listener.getLocalAddress());
      NbdCommand.warnIfOpenToAllUsers(program, bound);
      printAddresses(node, bound, NbdCommand.shownNames(offered, offered.names(), 1));
      Signals.await();
    } finally {
      address.remove();
    }
  }

  private void printAddresses(Node node, ListenAddress address, List<String> names)
      throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object()
            .put("node", node.address())
            .put("listen", address.toString())
            .put("connected", node.isConnected())
            .endObject();
      }
      return;
    }
    try (TextOutput text = text()) {
      text.line("node " + node.address() + "; press Ctrl-C to stop");
      if (!node.isConnected()) {
        text.line("the database is unreachable; this node is serving from its cached state");
      }
      text.line("disks at " + address + (names.isEmpty() ? "" : ", for example"));
      if (!names.isEmpty()) {
        text.line("  " + address.uri(names.getFirst(), false));
      }
    }
  }
}
