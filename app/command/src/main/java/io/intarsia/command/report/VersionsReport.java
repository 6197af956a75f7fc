package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

public final class VersionsReport {
  private VersionsReport() {}

  public static void json(JsonOutput json, List<VersionSummary> versions) {
    json.array();
    for (VersionSummary version : versions) {
      json.object();
      VersionJson.put(json, version);
      json.endObject();
    }
    json.endArray();
  }

  public static void text(TextOutput text, List<VersionSummary> versions) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(
        new String[] {
          "VERSION", "CREATED (UTC)", "SIZE", "DATA", "NEW", "STORED", "DERIVED FROM", "MESSAGE"
        });
    for (VersionSummary version : versions) {
      rows.add(
          new String[] {
            version.version() + (version.isDefault() ? "*" : " "),
            Times.text(version.created()),
            Sizes.text(version.virtualBytes()),
            Sizes.text(version.dataBytes()),
            Sizes.text(version.newBytes()),
            Sizes.text(version.storedBytes()),
            Objects.requireNonNullElse(version.derivedFrom(), ""),
            remark(version)
          });
    }
    text.table(rows, "rlrrrrll");
  }

  /** Versions that were removed, of any image. */
  public static void removed(TextOutput text, List<VersionSummary> versions) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(
        new String[] {
          "VERSION",
          "REMOVED (UTC)",
          "CREATED (UTC)",
          "BY",
          "SIZE",
          "DATA",
          "DERIVED FROM",
          "MESSAGE"
        });
    for (VersionSummary version : versions) {
      rows.add(
          new String[] {
            version.image() + "@" + version.version(),
            Times.text(version.removed()),
            Times.text(version.created()),
            MessageLine.of(Objects.requireNonNullElse(version.author(), "-")),
            Sizes.text(version.virtualBytes()),
            Sizes.text(version.dataBytes()),
            Objects.requireNonNullElse(version.derivedFrom(), ""),
            remark(version)
          });
    }
    text.table(rows, "llllrrll");
  }

  /** The version's message, with a prefix if it is damaged. */
  private static String remark(VersionSummary version) {
    String message = MessageLine.of(Objects.requireNonNullElse(version.message(), ""));
    return version.lost() == 0 ? message : "(damaged) " + message;
  }
}
