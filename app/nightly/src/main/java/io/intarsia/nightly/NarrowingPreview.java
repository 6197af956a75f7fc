package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.nightly.settings.Kept;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.OtherJobs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What would be removed if the settings replaced the inherited policies. Only this preview shows
 * the IDs with which the user confirms that.
 */
final class NarrowingPreview {
  /** Finds the backups that would be removed after a VM's next one. */
  @FunctionalInterface
  interface Predictor {
    List<VersionSummary> removed(Vm vm, Kept kept) throws IOException;
  }

  /**
   * @param subject a VM's name, or a destination of {@code push}
   * @param removed null for a destination, which a dry run does not contact
   */
  private record Change(
      String subject, Kept before, Kept after, @Nullable List<VersionSummary> removed) {}

  private final NightlySettings settings;
  private final List<String> ids;
  private final List<Change> changes = new ArrayList<>();

  /**
   * @param wider the policies to replace
   * @param vms includes those that may yet be restored on this host, or move to it
   */
  NarrowingPreview(
      NightlySettings settings,
      OtherJobs jobs,
      List<OtherJobs.Wider> wider,
      List<Vm> vms,
      Predictor predictor)
      throws IOException {
    this.settings = settings;
    this.ids =
        Stream.concat(
                settings.values(Key.REPLACE_RETENTION).stream(),
                wider.stream().map(OtherJobs.Wider::id))
            .toList();
    OtherJobs rest = jobs.without(ids::contains);
    for (Vm vm : vms) {
      Kept before = jobs.kept(vm);
      Kept after = rest.kept(vm);
      if (!after.isAll() && !after.equals(before)) {
        List<VersionSummary> removed = new ArrayList<>(predictor.removed(vm, after));
        removed.removeAll(Set.copyOf(predictor.removed(vm, before)));
        changes.add(new Change(vm.name(), before, after, removed));
      }
    }
    for (String to : settings.destinations(Key.PUSH)) {
      if (!rest.pushed(to).equals(jobs.pushed(to))) {
        changes.add(new Change(Passwords.hidden(to), jobs.pushed(to), rest.pushed(to), null));
      }
    }
  }

  void text(TextOutput text) throws IOException {
    text.line().line("Without the inherited retention, this job would keep less:");
    for (Change each : changes) {
      text.line(
          "  "
              + MessageLine.of(
                  "%s: %s instead of %s"
                      .formatted(
                          each.subject, each.after.text(), each.before.textBeside(each.after))));
      List<VersionSummary> removed = each.removed;
      if (removed == null) {
        text.line("    would remove all other backups at this destination");
      } else if (removed.isEmpty()) {
        text.line("    would remove nothing more yet");
      } else {
        for (VersionSummary version : removed) {
          text.line("    would remove %s (%s)".formatted(name(version), version.created()));
        }
      }
    }
    String assignment = Key.REPLACE_RETENTION.text() + "=" + String.join(",", ids);
    text.line("To accept that, run:").line("  " + settings.commandLine("--set", assignment));
  }

  private static String name(VersionSummary version) {
    return version.image() + "@" + version.version();
  }

  /// @param ids the value of `replace-retention` that accepts the changes
  record NightlyInheritedJson(List<String> ids, List<NightlyNarrowingJson> changes) {}

  NightlyInheritedJson json() {
    return new NightlyInheritedJson(ids, changes.stream().map(NightlyNarrowingJson::of).toList());
  }

  /// @param subject a VM's name, or a destination of `push`
  /// @param before what is kept, in words
  /// @param after what is kept, in words
  /// @param removed what the VM's next backup would then also remove. Missing for a destination
  record NightlyNarrowingJson(
      String subject, String before, String after, Optional<List<NightlyRemovalJson>> removed) {
    static NightlyNarrowingJson of(Change each) {
      return new NightlyNarrowingJson(
          each.subject,
          each.before.textBeside(each.after),
          each.after.text(),
          Optional.ofNullable(each.removed)
              .map(all -> all.stream().map(NightlyRemovalJson::of).toList()));
    }
  }

  /// @param version `NAME@V`
  record NightlyRemovalJson(String version, String time) {
    static NightlyRemovalJson of(VersionSummary version) {
      return new NightlyRemovalJson(name(version), version.created());
    }
  }
}
