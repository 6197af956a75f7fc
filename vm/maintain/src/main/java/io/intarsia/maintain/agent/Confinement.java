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
 */
public record Confinement(
    String root,
    String network,
    String scripts,
    String hostName,
    String kernelOptions,
    List<String> devices,
    boolean mayLabel) {}
