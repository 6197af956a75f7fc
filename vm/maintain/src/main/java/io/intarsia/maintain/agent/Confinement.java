package io.intarsia.maintain.agent;

import java.util.List;

/**
 * The chroot in which an image's program runs. Paths are the agent's, as {@link RawText}.
 *
 * @param network the file of a network namespace; empty for the agent's own
 * @param scripts a directory whose {@code packages} and {@code cache} appear in {@code /run}, or
 *     empty
 * @param kernelOptions what {@code /proc/cmdline} shows
 * @param devices for each block device, its name and its aliases below {@code /dev}, with spaces
 *     between them
 * @param mayLabel whether the program may set SELinux labels
 * @param memory a directory in memory for all of the scripts' cache except the downloads; or empty
 */
public record Confinement(
    String root,
    String network,
    String scripts,
    String hostName,
    String kernelOptions,
    List<String> devices,
    boolean mayLabel,
    String memory,
    List<Mount> binds) {
  /**
   * Files that the program sees read-only, and that exist only in memory.
   *
   * @param path in the image, without links. Outside {@code /run}, it must exist
   */
  public record Mount(String path, List<BoundFile> files) {}

  /**
   * @param name empty for the top of a mount; otherwise it starts with a slash
   */
  public record BoundFile(String name, int mode, String content) {
    @Override
    public String toString() {
      return name;
    }
  }
}
