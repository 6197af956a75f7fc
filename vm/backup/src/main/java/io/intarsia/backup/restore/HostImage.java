package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.host.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** An image file or block device on this host. */
record HostImage(Path path, String format) {
  private static final int MAX_CHAIN = 200;

  /** The local images that a {@code disk} element names, from the top down. */
  static List<HostImage> defined(Virsh virsh, Xml disk) throws IOException {
    List<HostImage> images = new ArrayList<>();
    for (Xml layer = disk; layer != null; layer = layer.first("backingStore")) {
      String path = layer.get("source", "file") + layer.get("source", "dev");
      String pool = layer.get("source", "pool");
      try {
        if (!pool.isEmpty()) {
          path = virsh.run("vol-path", "--pool", pool, "--vol", layer.get("source", "volume"));
        }
      } catch (LibvirtException e) {
        break; // the pool is inactive, or the volume is gone
      }
      if (!path.startsWith("/")) {
        break;
      }
      String format = layer.get("driver", "type") + layer.get("format", "type");
      images.add(new HostImage(Path.of(path), format.isEmpty() ? "raw" : format));
    }
    return images;
  }

  JsonNode info() throws IOException {
    return Json.parse(Virsh.qemuImg("info", "-U", "--output=json", "-f", format, path.toString()));
  }

  /** This image and the local backing files that the headers name, as far as they are readable. */
  List<HostImage> chain() throws IOException {
    List<HostImage> chain = new ArrayList<>(List.of(this));
    try {
      for (JsonNode info = info();
          info.path("full-backing-filename").asString("").startsWith("/")
              && chain.size() < MAX_CHAIN;
          info = chain.getLast().info()) {
        String type = info.path("backing-filename-format").asString("");
        Path below = Path.of(info.path("full-backing-filename").asString(""));
        chain.add(new HostImage(below, type.isEmpty() ? "qcow2" : type));
      }
    } catch (LibvirtException e) {
      // The chain ends at an image that cannot be opened.
    }
    return chain;
  }

  boolean isSameFile(HostImage other) throws IOException {
    return Files.exists(path) && Files.exists(other.path) && Files.isSameFile(path, other.path);
  }
}
