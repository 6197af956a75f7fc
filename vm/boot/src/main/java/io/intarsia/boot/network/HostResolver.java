package io.intarsia.boot.network;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The host's resolv.conf, translated for a guest. */
record HostResolver(List<InetAddress> servers, List<String> search, List<String> options) {
  private static final String DOMAIN = "[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?";

  static HostResolver read() {
    try {
      return parse(Files.readString(Path.of("/etc/resolv.conf"), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      DebugLog.event("the host has no name servers: {}", e);
      return parse("");
    }
  }

  static HostResolver parse(String text) {
    List<InetAddress> servers = new ArrayList<>();
    List<String> search = List.of();
    List<String> options = new ArrayList<>();
    for (String line : text.lines().toList()) {
      List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+", -1));
      List<String> values = words.subList(1, words.size());
      switch (words.getFirst()) {
        case "nameserver" -> values.stream().limit(1).forEach(each -> addServer(each, servers));
        case "search", "domain" ->
            search = values.stream().filter(each -> each.matches(DOMAIN)).toList();
        case "options" -> options.addAll(values);
        default -> {}
      }
    }
    return new HostResolver(servers, search, options);
  }

  private static void addServer(String text, List<InetAddress> servers) {
    try {
      servers.add(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException e) {
      DebugLog.event("ignoring a name server: {}", e);
    }
  }

  /** The value of {@code -netdev}. Its DHCP server announces the search domains. */
  String netdev() {
    StringBuilder netdev = new StringBuilder("user,id=net");
    search.forEach(domain -> netdev.append(",dnssearch=").append(domain));
    return netdev.toString();
  }

  /** QEMU forwards only to the first server of each family; the guest asks the others itself. */
  String resolvConf() {
    Set<InetAddress> inGuest = new LinkedHashSet<>();
    for (InetAddress server : servers) {
      boolean isFirst = inGuest.add(server instanceof Inet4Address ? Slirp.DNS : Slirp.DNS6);
      if (!isFirst && Firewall.isOutside(server)) {
        inGuest.add(server);
      }
    }
    StringBuilder text = new StringBuilder();
    inGuest.forEach(server -> text.append("nameserver " + server.getHostAddress() + "\n"));
    text.append(search.isEmpty() ? "" : "search " + String.join(" ", search) + "\n");
    text.append(options.isEmpty() ? "" : "options " + String.join(" ", options) + "\n");
    return text.toString();
  }
}
