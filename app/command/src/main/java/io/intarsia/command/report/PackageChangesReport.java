package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.compare.PackageComparison;
import io.intarsia.library.compare.PackageComparison.Change;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.OtherSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

public record PackageChangesReport(PackageComparison comparison) {
  public void json(JsonOutput json) {
    json.object().array("added");
    comparison.added().forEach(each -> json(json, null, each));
    json.endArray().array("removed");
    comparison.removed().forEach(each -> json(json, each, null));
    json.endArray();
    json(json, "upgraded", comparison.upgraded());
    json(json, "downgraded", comparison.downgraded());
    json.endObject();
  }

  private static void json(JsonOutput json, String key, List<Change> changes) {
    json.array(key);
    changes.forEach(change -> json(json, change.from(), change.to()));
    json.endArray();
  }

  private static void json(
      JsonOutput json, @Nullable InstalledPackage from, @Nullable InstalledPackage to) {
    InstalledPackage software = to != null ? to : from;
    if (software != null) {
      json.object()
          .put("name", software.name())
          .put("architecture", software.architecture())
          .put("manager", software.manager())
          .put("from", from == null ? null : from.version())
          .put("to", to == null ? null : to.version());
      PackagesReport.addOtherSystem(json, software);
      json.endObject();
    }
  }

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
}
