package io.intarsia.command.report;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.release.HoldReason;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

public final class VersionsReport {
  private VersionsReport() {}

  public static void text(TextOutput text, List<VersionSummary> versions) throws IOException {
    new Columns<VersionSummary>()
        .right("VERSION", each -> each.version() + (each.isDefault() ? "*" : " "))
        .left("CREATED (UTC)", each -> Times.text(each.created()))
        .right("SIZE", each -> Sizes.text(each.virtualBytes()))
        .right("DATA", each -> Sizes.text(each.dataBytes()))
        .right("NEW", each -> Sizes.text(each.newBytes()))
        .right("STORED", each -> Sizes.text(each.storedBytes()))
        .leftIfAny("STATE", each -> StatusReport.state(each.status()), versions)
        .leftIfAny(
            "HELD BACK", each -> each.held() == null ? "" : each.held().cause().word(), versions)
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

  /// @param derivedFrom `NAME@V`
  /// @param newBytes uncompressed size of the chunks it added
  /// @param lost chunks and objects that the last `verify` or `repair` found to be lost
  /// @param author user who checked it in, if known
  /// @param removed time of removal
  /// @param heldBack why a candidate was held back; null for other versions, and if it was not
  ///   recorded
  public record VersionJson(
      String image,
      int version,
      String id,
      String created,
      @Nullable String derivedFrom,
      @Nullable String message,
      long virtualBytes,
      long dataBytes,
      long newBytes,
      long storedBytes,
      boolean isDefault,
      long lost,
      @Nullable String author,
      @Nullable String removed,
      boolean isProtected,
      VersionStatusJson status,
      @Nullable HeldBackJson heldBack) {
    public static VersionJson of(VersionSummary version) {
      return new VersionJson(
          version.image(),
          version.version(),
          version.id(),
          version.created(),
          version.derivedFrom(),
          version.message(),
          version.virtualBytes(),
          version.dataBytes(),
          version.newBytes(),
          version.storedBytes(),
          version.isDefault(),
          version.lost(),
          version.author(),
          version.removed(),
          version.isProtected(),
          VersionStatusJson.of(version.status()),
          HeldBackJson.of(version));
    }
  }

  /// @param cause a word from [the table of rules](releases.md#what-becomes-the-default), such as
  ///   `outdated`
  /// @param release the number of the default version at that time; null if there was none
  /// @param reason the same as text
  public record HeldBackJson(String cause, @Nullable Integer release, String reason) {
    static @Nullable HeldBackJson of(VersionSummary version) {
      HoldReason held = version.held();
      return held == null
          ? null
          : new HeldBackJson(
              held.cause().word(),
              held.release() == 0 ? null : held.release(),
              held.text(version.image()));
    }
  }
}
