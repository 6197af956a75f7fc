package io.intarsia.command.report;

import io.intarsia.command.terminal.TextOutput;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.OtherSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Summarizes a version's operating system and package counts. */
final class SoftwareReport {
  private SoftwareReport() {}

  static void text(TextOutput text, int width, InstalledSoftware software) throws IOException {
    OperatingSystem system = software.system();
    if (system != null) {
      String architecture = system.architecture();
      text.pair(width, "system", system.name() + (architecture == null ? "" : ", " + architecture));
      pair(text, width, "kernels", String.join(", ", system.kernels()));
      pair(text, width, "boot", system.boot());
      pair(text, width, "hostname", system.hostname());
    }
    List<String> others =
        software.packages().stream()
            .map(InstalledPackage::otherSystem)
            .filter(Objects::nonNull)
            .map(OtherSystem::label)
            .distinct()
            .toList();
    pair(text, width, "also has", String.join(", ", others));
    List<String> counts = new ArrayList<>();
    count(software).forEach((manager, count) -> counts.add(manager + " " + count));
    pair(text, width, "packages", String.join(", ", counts));
    for (String note : software.notes()) {
      text.pair(width, "incomplete", note);
    }
  }

  private static void pair(TextOutput text, int width, String key, @Nullable String value)
      throws IOException {
    if (value != null && !value.isEmpty()) {
      text.pair(width, key, value);
    }
  }

  private static Map<String, Integer> count(InstalledSoftware software) {
    Map<String, Integer> counts = new TreeMap<>();
    for (InstalledPackage each : software.packages()) {
      counts.merge(each.manager(), 1, Integer::sum);
    }
    return counts;
  }

  /// @param packageNotes package databases that could not be read or have unapplied logs, and why,
  ///   or that language packages have not been counted yet; if there are any, the list is
  ///   incomplete
  record SoftwareKeys(
      @Nullable OperatingSystem system,
      List<PackageCountJson> packages,
      List<String> packageNotes) {
    static SoftwareKeys of(InstalledSoftware software) {
      return new SoftwareKeys(
          software.system(),
          count(software).entrySet().stream()
              .map(each -> new PackageCountJson(each.getKey(), each.getValue()))
              .toList(),
          software.notes());
    }
  }

  record PackageCountJson(String manager, long count) {}
}
