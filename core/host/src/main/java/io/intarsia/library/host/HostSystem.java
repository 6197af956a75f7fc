package io.intarsia.library.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The Linux distribution of this host, from os-release(5).
 *
 * @param name for people: {@code Rocky Linux 9.4 (Blue Onyx)}
 */
public record HostSystem(String name, Family family) {

  /** Distributions that share their package names. */
  public enum Family {
    DEBIAN,
    PROXMOX,
    RHEL,
    FEDORA,
    OTHER
  }

  public static HostSystem current() {
    return at(Path.of("/"));
  }

  static HostSystem at(Path root) {
    Map<String, String> release = release(root);
    String name = release.getOrDefault("PRETTY_NAME", "Linux");
    String ids = release.getOrDefault("ID", "") + " " + release.getOrDefault("ID_LIKE", "");
    List<String> like = List.of(ids.split(" +", -1));
    if (like.contains("debian") || like.contains("ubuntu")) {
      // Proxmox VE keeps Debian's os-release.
      return Files.exists(root.resolve("usr/bin/pveversion"))
              || Files.exists(root.resolve("etc/pve"))
          ? new HostSystem("Proxmox VE on " + name, Family.PROXMOX)
          : new HostSystem(name, Family.DEBIAN);
    }
    // RHEL and its rebuilds are also "like" Fedora. Oracle Linux claims nothing else.
    if (like.stream().anyMatch(List.of("rhel", "centos", "almalinux", "rocky", "ol")::contains)) {
      return new HostSystem(name, Family.RHEL);
    }
    return new HostSystem(name, like.contains("fedora") ? Family.FEDORA : Family.OTHER);
  }

  private static Map<String, String> release(Path root) {
    Path local = root.resolve("etc/os-release");
    Map<String, String> values = new HashMap<>();
    try {
      byte[] file =
          Files.readAllBytes(Files.exists(local) ? local : root.resolve("usr/lib/os-release"));
      for (String line : new String(file, StandardCharsets.UTF_8).lines().toList()) {
        String[] pair = line.replace("\uFEFF", "").strip().split("=", 2);
        if (pair.length == 2) {
          values.put(pair[0], pair[1].replaceFirst("^([\"'])(.*)\\1$", "$2"));
        }
      }
    } catch (IOException e) {
      // The advice is then generic.
    }
    return values;
  }
}
