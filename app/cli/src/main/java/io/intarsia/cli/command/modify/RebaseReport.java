package io.intarsia.cli.command.modify;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.maintain.rebase.DerivedImages;
import io.intarsia.maintain.rebase.RebaseResult;
import io.intarsia.maintain.rebase.merge.Conflict;
import io.intarsia.maintain.rebase.packages.PackageChange;
import io.intarsia.maintain.rebase.packages.PackageChange.Kind;
import io.intarsia.maintain.rebase.packages.PackageConflict;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Prints the result of a rebase or its dry run. */
final class RebaseReport {
  private static final int WIDTH = 11;

  private RebaseReport() {}

  static void json(JsonOutput json, RebaseResult result) {
    json.object();
    fields(json, result);
    json.endObject();
  }

  /** Writes the outcome for one of several images, which may be a failure. */
  static void json(JsonOutput json, DerivedImages.Outcome outcome, AcceptedGaps accepted) {
    RebaseResult result = outcome.result();
    json.object();
    if (result == null) {
      json.put("rebased", outcome.image());
    } else {
      fields(json, result);
      json.putGaps(accepted.mark(result.gaps()));
    }
    json.put("problem", outcome.problem()).endObject();
  }

  private static void fields(JsonOutput json, RebaseResult result) {
    CheckInResult version = result.version();
    json.put("rebased", result.image())
        .put("from", result.from())
        .put("onto", result.onto())
        .put("image", version == null ? null : version.image())
        .putOptional("version", version == null ? null : Long.valueOf(version.version()))
        .put("id", version == null ? null : version.id())
        .put("applied", result.applied())
        .array(
            "merged", result.merged(), (to, path) -> to.object().putName("path", path).endObject())
        .array("packages");
    for (PackageChange each : result.packages()) {
      if (each.to() != null) {
        json.object()
            .put("name", each.name())
            .put("from", each.from())
            .put("to", each.to())
            .put("change", word(each.kind()))
            .endObject();
      }
    }
    json.endArray()
        .put("removed", removed(result).stream().map(PackageChange::name).toList())
        .array("removedPackages");
    for (PackageChange each : removed(result)) {
      json.object().put("name", each.name()).put("version", each.from()).endObject();
    }
    json.endArray();
    conflicts(json, result);
  }

  private static void conflicts(JsonOutput json, RebaseResult result) {
    json.array("packageConflicts");
    for (PackageConflict each : result.packageConflicts()) {
      json.object()
          .put("name", each.name())
          .put("common", each.common())
          .put("ours", each.ours())
          .put("theirs", each.theirs())
          .put("resolution", word(each.resolution()))
          .endObject();
    }
    json.endArray().array("conflicts");
    for (Conflict each : result.conflicts()) {
      json.object()
          .putName("path", each.path())
          .put("common", each.common())
          .put("ours", each.ours())
          .put("theirs", each.theirs())
          .put("records", List.copyOf(each.records()))
          .put("resolution", word(each.resolution()))
          .endObject();
    }
    json.endArray();
  }

  private static List<PackageChange> removed(RebaseResult result) {
    return result.packages().stream().filter(each -> each.to() == null).toList();
  }

  private static @Nullable String word(@Nullable Enum<?> value) {
    return value == null ? null : value.name().toLowerCase(Locale.ROOT);
  }

  static void text(TextOutput text, RebaseResult result) throws IOException {
    CheckInResult version = result.version();
    text.line(version == null ? result.image() : version.image() + "@" + version.version());
    if (result.from().equals(result.onto())) {
      text.pair(WIDTH, "  base", result.onto() + ", already up to date");
      return;
    }
    text.pair(WIDTH, "  base", result.from() + " -> " + result.onto());
    text.pair(WIDTH, "  files", Counts.text(result.applied(), "changed path", "changed paths"));
    for (byte[] path : result.merged()) {
      text.print("    ").name(path);
      text.line(" merged");
    }
    text.pair(WIDTH, "  packages", counts(result.packages()));
    for (PackageChange each : result.packages()) {
      text.line("    " + each.name() + " " + describe(each));
    }
    int conflicts = result.packageConflicts().size() + result.conflicts().size();
    text.pair(WIDTH, "  conflicts", conflicts == 0 ? "none" : "" + conflicts);
    for (PackageConflict each : result.packageConflicts()) {
      String versions = versions(each.common(), each.ours(), each.theirs());
      String outcome = outcome(each.resolution(), "changed to satisfy a dependency");
      text.line("    package " + each.name() + "  " + versions + ": " + outcome);
    }
    for (Conflict each : result.conflicts()) {
      text.print("    ").name(each.path());
      text.print(each.records().isEmpty() ? "" : " (" + String.join(", ", each.records()) + ")");
      String versions = versions(each.common(), each.ours(), each.theirs());
      String unresolved = each.isKept() ? "kept ours" : "changed by a package";
      text.line("  " + versions + ": " + outcome(each.resolution(), unresolved));
    }
    if (version == null) {
      text.line("dry run: no version was created");
    }
  }

  private static String counts(List<PackageChange> changes) {
    StringJoiner counts = new StringJoiner(", ");
    for (Kind kind : Kind.values()) {
      long count = changes.stream().filter(each -> each.kind() == kind).count();
      if (count > 0 || kind == Kind.UPGRADED || kind == Kind.INSTALLED) {
        counts.add(count + " " + (kind == Kind.INSTALLED ? "new" : word(kind)));
      }
    }
    return counts.toString();
  }

  private static String describe(PackageChange change) {
    return switch (change.kind()) {
      case INSTALLED -> orNone(change.to());
      case UPGRADED -> change.from() + " -> " + change.to();
      case DOWNGRADED -> change.from() + " -> " + change.to() + " downgraded";
      case REINSTALLED -> change.from() + " reinstalled";
      case REMOVED -> change.from() + " removed";
    };
  }

  private static String versions(
      @Nullable String common, @Nullable String ours, @Nullable String theirs) {
    return "ancestor " + orNone(common) + ", ours " + orNone(ours) + ", theirs " + orNone(theirs);
  }

  private static String outcome(Conflict.@Nullable Resolution resolution, String unresolved) {
    return switch (resolution) {
      case null -> unresolved;
      case OURS -> "kept ours";
      case THEIRS -> "took theirs";
      case COMMAND -> "merged by the command";
    };
  }

  private static String orNone(@Nullable String version) {
    return version == null ? "none" : version;
  }
}
