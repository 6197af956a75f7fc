package io.intarsia.packages;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the files of a system say about it.
///
/// @param id the ID from `os-release`, such as `debian`, or `windows`
/// @param name display name: `Debian GNU/Linux 12 (bookworm)`
/// @param release `12`; for Windows, `10.0.26100`
/// @param architecture always in Debian's naming: `amd64`, `arm64`
/// @param kernels installed Linux kernel versions, ascending
/// @param boot `bios`, `uefi` or `bios+uefi`; null if not bootable
public record OperatingSystem(
    String id,
    String name,
    @Nullable String release,
    @Nullable String architecture,
    List<String> kernels,
    @Nullable String boot,
    @Nullable String hostname) {
  public OperatingSystem {
    kernels = List.copyOf(kernels);
  }

  /** Its name in an ignore file, such as {@code centos:9}. */
  public String releaseName() {
    String text = release == null || release.isEmpty() ? id : id + ":" + release;
    return text.replaceAll("^\\W|[^\\w.:+-]|:$|(?<=:exp):", "_");
  }
}
