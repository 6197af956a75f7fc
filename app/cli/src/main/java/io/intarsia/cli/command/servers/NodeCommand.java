package io.intarsia.cli.command.servers;

import io.intarsia.cli.command.DiskServerCommand;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.cluster.NodeCacheSize;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.nbd.ListenAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

public final class NodeCommand extends DiskServerCommand {
  private final Argument<ListenAddress> listen =
      option(
          "--listen",
          "HOST:PORT",
          NodeCommand::reachable,
          "The address at which other nodes can reach this host. Without this option, this node fetches data from"
              + " other nodes but offers none to them, and VMs cannot migrate to or from it.");
  private final Argument<Long> cacheSize =
      option(
          "--cache-size",
          "SIZE",
          Sizes::parseLong,
          "The size of the local cache, such as 200GiB. Default: the size set in the cluster file.");
  private final Argument<Duration> commitEvery =
      option(
          "--commit-every",
          "DURATION",
          text -> text.equals("off") ? Duration.ZERO : Durations.parse(text),
          "Commit a VM's live images when it has writes of this age, and when it disconnects. Such a commit adds no"
              + " version, and replaces the previous one. Default: off; the packaged service uses 15m.");
  private @Nullable Node node;

  public NodeCommand(Intarsia program) {
    super(
        program,
        "--nbd",
        "Serve a cluster's disks to the VMs on this host.",
        "A node is 'intarsia nbd' with peers. It takes the same options, except that --nbd sets the address for VMs."
            + " To run it as a service, use 'systemctl enable --now intarsia-node'.",
        "The node caches the data that it reads. When data is not in the cache, the node asks other nodes first and"
            + " then the S3 bucket. If the cluster's database and bucket are unavailable, VMs keep reading the"
            + " data in the nodes' caches, but their flushes wait.",
        "A VM may use another host's live image, as after 'virsh migrate --live'. The node then forwards its requests, and"
            + " moves the live image here. Only one host at a time can use a live image.",
        "The node runs until you press Ctrl-C or send SIGTERM. It flushes all writes to disk before it exits.");
    examples(
        "intarsia --store cluster.toml node --listen 10.0.0.5:8471 --cache-size 200GiB",
        "intarsia --store cluster.toml node --nbd unix:/run/intarsia-nbd.sock --socket-user libvirt-qemu");
  }

  private static ListenAddress reachable(String text) {
    ListenAddress address = address(text);
    if (address.address() instanceof InetSocketAddress inet
        && !inet.getAddress().isAnyLocalAddress()) {
      return address;
    }
    throw new TypeConversionException(
        "invalid address '"
            + text
            + "': expected a HOST:PORT that other nodes can connect to"
            + (address.isUnix() ? "; use --nbd for the VMs' socket" : ""));
  }

  @Override
  protected @Nullable Node node() {
    return node;
  }

  @Override
  protected @Nullable Duration commitInterval() {
    return commitEvery.isAbsent() || commitEvery.get().isZero() ? null : commitEvery.get();
  }

  @Override
  protected LibraryServices open() throws IOException {
    ClusterSettings settings = StoreLocator.cluster(program);
    if (!cacheSize.isAbsent()) {
      settings = settings.withCacheBytes(cacheSize.get());
    }
    node = new Node(settings, program::note);
    node.join(listen.isAbsent() ? null : (InetSocketAddress) listen.get().address());
    NodeCacheSize.note(settings, cacheSize.orNull());
    LocalServices library =
        LocalServices.of(
            Libraries.open(node.location(), program.stores().keys(), Principal.ofProcess()));
    node.keep(library.boots().openDisks());
    return library;
  }

  /** The node outlives the library, which reads through it. */
  @Override
  public Integer call() throws IOException {
    try {
      int status = super.call();
      Node.Traffic traffic = Objects.requireNonNull(node).traffic();
      program.note(
          "read "
              + Sizes.text(traffic.cache())
              + " from the cache, "
              + Sizes.text(traffic.peers())
              + " from other nodes, "
              + Sizes.text(traffic.store())
              + " from the bucket");
      return status;
    } finally {
      if (node != null) {
        node.close();
      }
    }
  }
}
