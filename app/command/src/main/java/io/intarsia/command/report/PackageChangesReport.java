package io.intarsia.command.report;

import io.intarsia.command.report.PackagesReport.OtherSystemJson;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.compare.PackageComparison;
import io.intarsia.library.compare.PackageComparison.Change;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OtherSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public record PackageChangesReport(PackageComparison comparison) {

  public void text(TextOutput text) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"", "MANAGER", "PACKAGE", "FROM", "TO"});
    comparison.removed().forEach(each -> rows.add(row("-", each, each.version(), "")));
    comparison.added().forEach(each -> rows.add(row("+", each, "", each.version())));
    comparison.upgraded().forEach(each -> rows.add(row("upgraded", each)));
    comparison.downgraded().forEach(each -> rows.add(row("downgraded", each)));
    if (rows.size() > 1) {
      text.table(rows, "lllll");
    }
    text.line(
        comparison.added().size()
            + " added, "
            + comparison.removed().size()
            + " removed, "
            + comparison.upgraded().size()
            + " upgraded, "
            + comparison.downgraded().size()
            + " downgraded");
  }

  private static String[] row(String what, Change change) {
    return row(what, change.to(), change.from().version(), change.to().version());
  }

  private static String[] row(String what, InstalledPackage each, String from, String to) {
    String system =
        each.otherSystem() == null ? "" : " (" + OtherSystem.label(each.otherSystem()) + ")";
    return new String[] {what, each.manager(), each.name() + system, from, to};
  }

  private record ComparePackagesJson(
      List<PackageChangeJson> added,
      List<PackageChangeJson> removed,
      List<PackageChangeJson> upgraded,
      List<PackageChangeJson> downgraded) {}

  public Record json() {
    return new ComparePackagesJson(
        comparison.added().stream()
            .map(each -> PackageChangeJson.of(each, null, each.version()))
            .toList(),
        comparison.removed().stream()
            .map(each -> PackageChangeJson.of(each, each.version(), null))
            .toList(),
        comparison.upgraded().stream().map(PackageChangeJson::of).toList(),
        comparison.downgraded().stream().map(PackageChangeJson::of).toList());
  }

  /// @param name as in [package](#package)
  /// @param architecture as in [package](#package)
  /// @param manager as in [package](#package)
  /// @param from its version in the first image
  /// @param to in the second
  record PackageChangeJson(
      String name,
      String architecture,
      String manager,
      @Nullable String from,
      @Nullable String to,
      Optional<OtherSystemJson> otherSystem) {
    static PackageChangeJson of(
        InstalledPackage software, @Nullable String from, @Nullable String to) {
      return new PackageChangeJson(
          software.name(),
          software.architecture(),
          software.manager(),
          from,
          to,
          OtherSystemJson.of(software));
    }

    static PackageChangeJson of(Change change) {
      return of(change.to(), change.from().version(), change.to().version());
    }
  }
}
