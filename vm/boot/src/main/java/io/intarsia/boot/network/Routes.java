package io.intarsia.boot.network;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves the services and proxies that the user names, and finds a guest's way to each. */
final class Routes {
  private static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");
  private static final Pattern PROXY =
      Pattern.compile(
          "(?:(?<scheme>\\w+)://)?(?:.*@)?(?<address>(?<host>%s)(?::(?<port>[0-9]{1,5}))?)(?:/.*)?"
              .formatted(AllowedAddress.HOST));

  /** From the host's view of a service to the guest's. */
  private final Map<InetSocketAddress, InetSocketAddress> routes = new LinkedHashMap<>();

  private final Map<String, String> variables = new TreeMap<>();
  private final Background background;

  Routes(NetworkAccess access, Background background) throws IOException {
    this.background = background;
    for (AllowedAddress address : access.allowed()) {
      try {
        add(address);
      } catch (UnknownHostException e) {
        throw new LibraryException("cannot allow " + address + ": the host is unknown", e);
      }
    }
    for (Map.Entry<String, String> variable : access.proxyVariables().entrySet()) {
      String name = variable.getKey();
      String value = variable.getValue();
      variables.put(name, name.equalsIgnoreCase("no_proxy") ? value : addProxy(value));
    }
  }

  Firewall firewall() {
    return new Firewall(Set.copyOf(routes.values()));
  }

  Map<String, String> variables() {
    return Map.copyOf(variables);
  }

  /** The services on the host's loopback addresses, each with the guest's way to it. */
  Map<InetSocketAddress, InetSocketAddress> loopback() {
    Map<InetSocketAddress, InetSocketAddress> found = new LinkedHashMap<>(routes);
    found.keySet().removeIf(service -> !service.getAddress().isLoopbackAddress());
    return found;
  }

  /** Returns the URL for the guest. One that is of no use to the host either stays as it is. */
  private String addProxy(String url) throws IOException {
    Matcher parts = PROXY.matcher(url);
    if (!parts.matches()) {
      return url;
    }
    String scheme = String.valueOf(parts.group("scheme")).toLowerCase(Locale.ROOT);
    boolean tls = scheme.equals("https");
    int usual = tls ? 443 : scheme.startsWith("socks") ? 1080 : 80;
    int port = parts.group("port") == null ? usual : Integer.parseInt(parts.group("port"));
    InetSocketAddress route;
    try {
      route = add(new AllowedAddress(parts.group("host"), port));
    } catch (UnknownHostException | IllegalArgumentException e) {
      DebugLog.event("ignoring a proxy: {}", e);
      return url;
    }
    if (tls || Firewall.isOutside(route.getAddress())) {
      return url; // its certificate is for its name
    }
    String host = route.getAddress().getHostAddress();
    return url.substring(0, parts.start("address"))
        + (route.getAddress() instanceof Inet4Address ? host : "[" + host + "]")
        + (":" + route.getPort())
        + url.substring(parts.end("address"));
  }

  /** Returns the guest's way to the first address of the name. */
  private InetSocketAddress add(AllowedAddress address) throws IOException {
    InetAddress[] all = InetAddress.getAllByName(address.host());
    InetSocketAddress first = add(all[0], address.port());
    for (int i = 1; i < all.length; i++) {
      add(all[i], address.port());
    }
    return first;
  }

  private InetSocketAddress add(InetAddress host, int port) throws IOException {
    var service = new InetSocketAddress(host.isAnyLocalAddress() ? LOCALHOST : host, port);
    InetSocketAddress route = routes.get(service);
    if (route == null) {
      route = route(service);
      routes.put(service, route);
    }
    return route;
  }

  private InetSocketAddress route(InetSocketAddress service) throws IOException {
    InetAddress host = service.getAddress();
    if (host.equals(LOCALHOST)) {
      return new InetSocketAddress(Slirp.GATEWAY, service.getPort());
    } else if (host.isLoopbackAddress() && !(host instanceof Inet4Address)) {
      return new InetSocketAddress(Slirp.GATEWAY6, service.getPort());
    } else if (!host.isLoopbackAddress() && !Slirp.isOwn(host)) {
      return service;
    }
    // QEMU has no address for this one, such as Debian's 127.0.1.1 for the host's own name.
    ServerSocket listener = background.own(new ServerSocket(0, 0, LOCALHOST));
    TcpRelay.start(listener, service, background);
    return new InetSocketAddress(Slirp.GATEWAY, listener.getLocalPort());
  }
}
