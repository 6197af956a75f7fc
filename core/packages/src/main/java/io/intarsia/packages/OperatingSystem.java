package io.intarsia.packages;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the files of a system say about it.
 *
 * @param id of its {@code os-release}, such as {@code debian}; {@code windows} for Windows
 * @param name for people, such as {@code Debian GNU/Linux 12 (bookworm)}
 * @param release such as {@code 12}, or null
 * @param architecture such as {@code amd64}, or null
 * @param kernels versions of the kernels that are installed, ascending
 * @param boot {@code bios}, {@code uefi} or {@code bios+uefi}; null if it does not boot by itself
 * @param hostname null if none is set
 */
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
}
