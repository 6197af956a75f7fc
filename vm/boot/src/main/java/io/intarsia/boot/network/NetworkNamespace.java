package io.intarsia.boot.network;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.TapDevice;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * The network of programs that run on the host's kernel: a namespace whose only way out is an
 * {@link Uplink}. Needs root. An allowed loopback service answers at the same address inside.
 */
public final class NetworkNamespace implements GuestNetwork {
  /** Without a link-local address, the kernel sends nothing that would start the uplink. */
  private static final String CONFIGURE =
      """
      PATH=$PATH:/usr/sbin:/sbin
      if test -d /proc/sys/net/ipv6; then
        echo 1 >/proc/sys/net/ipv6/conf/eth0/addr_gen_mode
        echo 0 >/proc/sys/net/ipv6/conf/eth0/accept_dad
      fi 2>/dev/null
      printf %s "$1" | ip -batch - || exit
      printf %s "$2" | ip -6 -batch - || true
      """;

  private final HostResolver resolver = HostResolver.read();
  private final Map<InetSocketAddress, ServerSocketChannel> listeners = new HashMap<>();
  private final Background background;
  private final Routes routes;
  private final TapDevice tap;

  private NetworkNamespace(NetworkAccess access, Background background) throws IOException {
    this.background = background;
    this.routes = new Routes(access, background);
    this.tap = create();
  }

  /** {@code qemu} is the emulator's program, and {@code notes} is told if that fails. */
  public static NetworkNamespace open(NetworkAccess access, String qemu, Consumer<String> notes)
      throws IOException {
    HostPackage.UTIL_LINUX.require("nsenter");
    HostPackage.IPROUTE.require("ip");
    Background background = new Background();
    try {
      NetworkNamespace network = new NetworkNamespace(access, background);
      network.connect(qemu, notes);
      return network;
    } catch (IOException | RuntimeException e) {
      background.close();
      throw e;
    }
  }

  /** A socket stays in the namespace of the thread that has created it. */
  private TapDevice create() throws IOException {
    CompletableFuture<TapDevice> created = new CompletableFuture<>();
    Background.start(() -> {
      try {
        TapDevice device = TapDevice.inNewNamespace("eth0");
        for (InetSocketAddress service : routes.loopback().keySet()) {
          listeners.put(service, background.own(ServerSocketChannel.open()));
        }
        created.complete(device);
      } catch (IOException | RuntimeException e) {
        created.completeExceptionally(e);
      }
    });
    try {
      return created.join();
    } catch (CompletionException e) {
      throw new LibraryException(
          "cannot create a network for the image's programs: %s; in a container, use --privileged"
              .formatted(created.exceptionNow().getMessage()),
          e);
    }
  }

  private void connect(String qemu, Consumer<String> notes) throws IOException {
    Uplink uplink = new Uplink(tap, routes.firewall(), qemu, resolver.netdev(), background);
    Background.start(() -> uplink.run(notes));
    List<String> command = new ArrayList<>(prefix());
    command.addAll(List.of("sh", "-c", CONFIGURE, "sh", Slirp.SETUP, Slirp.SETUP6));
    HostProgram.run(command);
    listeners.forEach((service, listener) -> {
      try {
        TcpRelay.start(listener.bind(service).socket(), service, background);
      } catch (IOException e) {
        DebugLog.event("cannot listen on {}, as without IPv6: {}", service, e);
      }
    });
  }

  /** The file through which other processes enter the namespace. */
  public Path file() {
    return tap.namespace();
  }

  /** The words that make a command run in the namespace. They need the host's {@code /proc}. */
  public List<String> prefix() {
    return List.of("nsenter", "--net=" + tap.namespace(), "--");
  }

  @Override
  public String resolvConf() {
    return resolver.resolvConf();
  }

  @Override
  public Map<String, String> variables() {
    return routes.variables();
  }

  @Override
  public void close() {
    background.close();
  }
}
