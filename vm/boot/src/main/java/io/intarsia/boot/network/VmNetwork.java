package io.intarsia.boot.network;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * The network of one VM. QEMU diverts all frames that the guest sends to this process, and gets
 * back those that the {@link Firewall} permits. Without this process, none gets through.
 */
public final class VmNetwork implements GuestNetwork {
  private static final String SENT = "net-sent";
  private static final String PERMITTED = "net-permitted";
  private static final String REFUSED = "net-refused";
  private static final int QUEUED_FRAMES = 512;

  private final HostResolver resolver = HostResolver.read();
  private final Background background;
  private final Path directory;
  private final Routes routes;

  private VmNetwork(NetworkAccess access, Path directory, Background background)
      throws IOException {
    this.background = background;
    this.directory = directory;
    this.routes = new Routes(access, background);
  }

  /** Call this before QEMU starts. The directory gets sockets, so it must be private. */
  public static VmNetwork open(NetworkAccess access, Path directory) throws IOException {
    Background background = new Background();
    try {
      VmNetwork network = new VmNetwork(access, directory.toAbsolutePath(), background);
      network.startFilter();
      return network;
    } catch (IOException | RuntimeException e) {
      background.close();
      throw e;
    }
  }

  private void startFilter() throws IOException {
    Firewall firewall = routes.firewall();
    ServerSocketChannel sent = listen(SENT);
    Consumer<byte[]> network = writer(listen(PERMITTED));
    Consumer<byte[]> guest = writer(listen(REFUSED));
    Background.start(() ->
        Frames.readAll(
            Channels.newInputStream(background.own(sent.accept())),
            frame -> firewall.filter(frame, network, guest)));
  }

  private ServerSocketChannel listen(String name) throws IOException {
    Path path = directory.resolve(name + ".sock");
    ServerSocketChannel listener =
        background.own(ServerSocketChannel.open(StandardProtocolFamily.UNIX));
    listener.bind(UnixDomainSocketAddress.of(path));
    background.own(() -> Files.deleteIfExists(path));
    return listener;
  }

  /** Drops frames rather than block, because QEMU reads nothing while it waits for us to read. */
  private Consumer<byte[]> writer(ServerSocketChannel listener) {
    BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(QUEUED_FRAMES);
    Thread thread =
        Background.start(() -> {
          OutputStream out = Channels.newOutputStream(background.own(listener.accept()));
          while (true) {
            Frames.write(out, queue.take());
          }
        });
    background.own(thread::interrupt);
    return queue::offer;
  }

  /** The options that define the netdev {@code net}. The caller adds a device for it. */
  public List<String> qemuOptions() {
    return qemuOptions(directory, "");
  }

  /**
   * The same for a network that is yet to be opened.
   *
   * @param directory as QEMU sees it
   * @param properties more properties of the netdev, each after a comma
   */
  public static List<String> qemuOptions(Path directory, String properties) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("-netdev", HostResolver.read().netdev() + properties));
    for (String name : List.of(SENT, PERMITTED, REFUSED)) {
      String path = directory.resolve(name + ".sock").toString().replace(",", ",,");
      options.addAll(List.of("-chardev", "socket,id=" + name + ",path=" + path));
    }
    String filter = "filter-redirector,netdev=net,";
    options.add("-object");
    options.add(filter + "id=firewall,queue=rx,outdev=" + SENT + ",indev=" + PERMITTED);
    options.addAll(List.of("-object", filter + "id=refusals,queue=tx,indev=" + REFUSED));
    return options;
  }

  /**
   * Lines for BusyBox's shell that configure {@code lo} and {@code eth0}. They leave a process for
   * each allowed loopback service, which makes it answer at the same address in the guest.
   */
  public String setupScript() {
    StringBuilder script = new StringBuilder();
    script.append("{ echo 0 >/proc/sys/net/ipv6/conf/eth0/accept_dad; } 2>/dev/null || true\n");
    Slirp.SETUP.lines().forEach(line -> script.append("ip " + line + "\n"));
    Slirp.SETUP6.lines().forEach(line -> script.append("ip -6 " + line + " 2>/dev/null || true\n"));
    routes.loopback().forEach((service, route) -> script.append(relay(service, route)));
    return script.toString();
  }

  /** One variant of BusyBox's nc takes the listen address with -s, the other as an operand. */
  private static String relay(InetSocketAddress service, InetSocketAddress route) {
    String listen = "busybox nc -ll -p " + service.getPort();
    String address = service.getAddress().getHostAddress();
    String connect = "busybox nc " + route.getAddress().getHostAddress() + " " + route.getPort();
    return "({ %s -s %s -e %s || %s %s -e %s; } </dev/null >/dev/null 2>&1 &)\n"
        .formatted(listen, address, connect, listen, address, connect);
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
