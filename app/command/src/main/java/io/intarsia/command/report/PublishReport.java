package io.intarsia.command.report;

import io.intarsia.library.publish.PublishService.Published;
import io.intarsia.remote.protocol.RepositoryName;

/** What to paste into other tools. */
public final class PublishReport {
  private static final String LINES =
      """
      # curl, QEMU
      curl -fLO %1$s
      qemu-img convert -O raw %1$s disk.raw
      # Proxmox VE
      pvesh create /nodes/localhost/storage/local/download-url --content import --url %1$s \
      --filename %2$s --checksum-algorithm sha256 --checksum %3$s
      # OpenTofu, in a libvirt_volume (before provider 0.9: source = "URL")
      target = { format = { type = "qcow2" } }
      create = { content = { url = "%1$s" } }
      # Packer, with disk_image = true
      iso_url      = "%1$s"
      iso_checksum = "sha256:%3$s"
      # KubeVirt, podman
      containerDisk: {image: "%4$s"}
      podman pull %4$s\
      """;
  private static final String VAGRANT = "\n# Vagrant\nvagrant box add %5$s/vagrant/%6$s";

  private PublishReport() {}

  /** The numbered link to the qcow2 file, given the server's URL. */
  public static String url(String server, Published made) {
    return "%1$s/files/%2$s/%3$d/%4$s-%3$d.qcow2"
        .formatted(server, made.name(), made.version(), made.publication().image());
  }

  /** Lines for each tool, after a comment that names it. */
  public static String lines(String server, Published made) {
    String url = url(server, made);
    String host = server.replaceFirst(".*://([^/]*).*", "$1");
    String tag = host + "/" + RepositoryName.of(made.name()) + ":" + made.version();
    String lines = LINES + (made.isBox() ? VAGRANT : "");
    String original = url.replaceFirst("\\.qcow2$", "") + made.original();
    String kept = made.original() == null ? "" : "\n# The original file\ncurl -fLO " + original;
    String file = url.replaceFirst(".*/", "");
    return lines.formatted(url, file, made.sha256(), tag, server, made.name()) + kept;
  }
}
