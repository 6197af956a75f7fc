package io.intarsia.boot.machine;

import static java.util.Map.entry;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.packages.OperatingSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out which processor a version needs. */
final class GuestArchitecture {
  /**
   * Patterns for the names of dynamic linkers and UEFI fallback loaders. A system may have those of
   * several architectures; the first match counts.
   */
  private static final List<Map.Entry<String, String>> LOADERS =
      List.of(
          entry("ld-(linux-x86-64|musl-x86_64)\\..*|boot(x64|ia32)\\.efi", "amd64"),
          entry("ld-(linux|musl)-aarch64\\..*|bootaa64\\.efi", "arm64"),
          entry("ld-(linux|musl)-arm.*|ld-linux\\.so\\.3|bootarm\\.efi", "32-bit ARM"),
          entry("ld-(linux|musl)-riscv.*|bootriscv.*", "RISC-V"),
          entry("ld-(linux|musl)-loongarch.*|bootloongarch.*", "LoongArch"),
          entry("ld64\\.so\\.2|ld-musl-powerpc.*", "PowerPC"),
          entry("ld64\\.so\\.1|ld-musl-s390x.*", "s390x or PowerPC"),
          entry("ld\\.so\\.1|ld-(linux|musl)-mips.*", "MIPS or PowerPC"));

  private GuestArchitecture() {}

  /**
   * Goes by the system's programs, else by the loaders in its root file system or on its EFI system
   * partitions. A disk that shows neither is taken for x86.
   */
  static Architecture detect(GuestFiles files, List<PartitionDetails> efiPartitions)
      throws IOException {
    OperatingSystem system =
        files.library().inspection().softwareWithoutSearch(files.image()).system();
    String name = system == null ? null : system.architecture();
    if (name == null) {
      List<String> loaders = new ArrayList<>(files.list(null, "/lib/."));
      loaders.addAll(files.list(null, "/lib64/."));
      loaders.addAll(files.fallbackLoaders(efiPartitions));
      name = ofLoaders(loaders);
    }
    return name == null ? Architecture.X86 : named(name, files.image());
  }

  private static @Nullable String ofLoaders(List<String> fileNames) {
    for (Map.Entry<String, String> loader : LOADERS) {
      Pattern pattern = Pattern.compile(loader.getKey(), Pattern.CASE_INSENSITIVE);
      if (fileNames.stream().anyMatch(pattern.asMatchPredicate())) {
        return loader.getValue();
      }
    }
    return null;
  }

  /** Accepts Debian's and libvirt's names. */
  static Architecture named(String name, ImageReference image) throws UnsupportedGuestException {
    return switch (name) {
      case "amd64", "i386", "x86_64", "i686", "" -> Architecture.X86;
      case "arm64", "aarch64" -> Architecture.ARM64;
      default ->
          throw new UnsupportedGuestException(
              "%s is built for %s; only x86 and arm64 guests can be booted"
                  .formatted(image, name.matches("[\\w -]{1,20}") ? name : "another processor"));
    };
  }
}
