package io.intarsia.command.report;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.history.VersionSummary;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

public final class VersionsReport {
  private VersionsReport() {}

  public static void json(JsonOutput json, VersionSummary version) {
    begin(json, version).endObject();
  }

  /** Begins the object of a version, to which the caller may add keys. */
  static JsonOutput begin(JsonOutput json, VersionSummary version) {
    json.object()
        .put("image", version.image())
        .put("version", version.version())
        .put("id", version.id())
        .put("created", version.created())
        .put("derivedFrom", version.derivedFrom())
        .put("message", version.message())
        .put("virtualBytes", version.virtualBytes())
        .put("dataBytes", version.dataBytes())
        .put("newBytes", version.newBytes())
        .put("storedBytes", version.storedBytes())
        .put("default", version.isDefault())
        .put("lost", version.lost())
        .put("author", version.author())
        .put("removed", version.removed())
        .put("protected", version.isProtected());
    StatusReport.json(json, version.status());
    return json;
  }

  public static void text(TextOutput text, List<VersionSummary> versions) throws IOException {
    new Columns<VersionSummary>()
        .right("VERSION", each -> each.version() + (each.isDefault() ? "*" : " "))
        .left("CREATED (UTC)", each -> Times.text(each.created()))
        .right("SIZE", each -> Sizes.text(each.virtualBytes()))
        .right("DATA", each -> Sizes.text(each.dataBytes()))
        .right("NEW", each -> Sizes.text(each.newBytes()))
        .right("STORED", each -> Sizes.text(each.storedBytes()))
        .leftIfAny("STATE", each -> StatusReport.state(each.status()), versions)
        .leftIfAny("SCAN", each -> scan(each.status().scan()), versions)
        .leftIfAny("BOOT", each -> boot(each.status().boot()), versions)
        .left("DERIVED FROM", VersionSummary::derivedFrom)
        .left("MESSAGE", VersionsReport::remark)
        .print(text, versions);
  }

  private static String scan(VersionStatus.@Nullable Scan scan) {
    return scan == null ? "" : StatusReport.text(scan);
  }

  private static String boot(VersionStatus.@Nullable Boot boot) {
    return boot == null ? "" : boot.result().word();
  }

  /** Versions that were removed, of any image. */
  public static void removed(TextOutput text, List<VersionSummary> versions) throws IOException {
    new Columns<VersionSummary>()
        .left("VERSION", each -> each.image() + "@" + each.version())
        .left("REMOVED (UTC)", each -> Times.text(each.removed()))
        .left("CREATED (UTC)", each -> Times.text(each.created()))
        .left("BY", each -> MessageLine.of(Objects.requireNonNullElse(each.author(), "-")))
        .right("SIZE", each -> Sizes.text(each.virtualBytes()))
        .right("DATA", each -> Sizes.text(each.dataBytes()))
        .left("DERIVED FROM", VersionSummary::derivedFrom)
        .left("MESSAGE", VersionsReport::remark)
        .print(text, versions);
  }

  /** The version's message, with a prefix if it is protected or damaged. */
  private static String remark(VersionSummary version) {
    String message = MessageLine.of(Objects.requireNonNullElse(version.message(), ""));
    return (version.isProtected() ? "(protected) " : "")
        + (version.lost() == 0 ? "" : "(damaged) ")
        + message;
  }
}
