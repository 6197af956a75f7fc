package io.intarsia.cli.command.modify;

import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.checkin.CheckInResult;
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

  static List<PackageChange> removed(RebaseResult result) {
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
