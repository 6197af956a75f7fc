package io.intarsia.server.publish;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.formats.image.ova.VagrantBox;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the CPU architecture of versions, by its OCI name. Thread-safe. */
final class Architectures {
  /** Every label that a containerDisk may have had. Pinned digests need them: remove none. */
  static final List<String> ALL =
      List.of("amd64", "arm64", "s390x", "ppc64le", "ppc64", "riscv64", "loong64", "arm", "386");

  private final RecentlyUsed<String, String> byVersionId = new RecentlyUsed<>(4096);

  String of(LocalServices library, VersionSummary version) throws IOException {
    return byVersionId.get(version.id(), () -> detect(library, version));
  }

  private static String detect(LocalServices library, VersionSummary version) throws IOException {
    InstalledSoftware software =
        library.software(new ImageReference(version.image(), version.version()));
    String found = software.system() == null ? null : ociName(software.system().architecture());
    if (found == null) {
      found = ofMostPackages(software.packages());
    }
    VagrantBox box = found == null ? library.stableFiles().box(version.id()) : null;
    if (box != null) {
      found = ociName(box.architecture());
    }
    return Objects.requireNonNullElse(found, "amd64");
  }

  private static @Nullable String ofMostPackages(List<InstalledPackage> packages) {
    Map<String, Long> counts =
        packages.stream()
            .map(each -> ociName(each.architecture()))
            .filter(Objects::nonNull)
            .collect(Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(null);
  }

  /** Translates the names of dpkg, RPM, apk and Vagrant. */
  private static @Nullable String ociName(@Nullable String name) {
    return switch (name) {
      case null -> null;
      case "x86_64" -> "amd64";
      case "aarch64" -> "arm64";
      case "ppc64el" -> "ppc64le";
      case "loongarch64" -> "loong64";
      case "armhf", "armel", "armv7", "armv7hl" -> "arm";
      case "i386", "i586", "i686", "x86" -> "386";
      default -> ALL.contains(name) ? name : null;
    };
  }
}
