package io.intarsia.nightly.setup;

import io.intarsia.backup.take.Vm;
import io.intarsia.command.lifecycle.VmLife;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.StaleTable;
import io.intarsia.nightly.settings.VmSettings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that remedy what the status reports. */
record Actions(NightlySettings settings, String libvirtUri) {
  /// @param action `back-up`, `adopt`, `skip`, `retire`, `rename-settings`, `remove-settings` or
  ///   `review-retention`
  /// @param label the text for a button
  /// @param arguments the command line after `intarsia`
  record NightlyActionJson(String action, String label, List<String> arguments) {}

  List<String> storeArguments() {
    List<String> words = new ArrayList<>(List.of("--store=" + settings.store().readLocation()));
    settings.values(Key.KEY_FILE).forEach(file -> words.add("--key-file=" + file));
    return words;
  }

  /** What to do about a VM; null if it needs no attention. */
  static @Nullable String advice(VmLife vm) {
    if (!vm.needsAttention()) {
      return null;
    }
    return switch (vm.stage()) {
      case DELETED ->
          "This host no longer has the VM. Restore it, or retire it to keep its backups without"
              + " expecting new ones.";
      case ELSEWHERE ->
          vm.isDefined()
              ? "The VM is shut off here, and another host made its last backup. Adopt it if its"
                  + " current disks are here. Otherwise, skip it."
              : "Another host backs up this VM. Check the job there, or retire the VM if it no"
                  + " longer exists.";
      case ACTIVE ->
          switch (vm.state()) {
            case FAILED -> "Correct the cause of the error, and back up the VM again.";
            case UNBOOTABLE -> "Restore the backup as a new VM to see why it does not boot.";
            case INCOMPLETE ->
                "Make the missing parts available or exclude them, and back up the VM again.";
            case DAMAGED, MISSING, OLD, GOOD ->
                vm.isDamaged()
                    ? "Back up the VM again, and check the store's disk."
                    : "Back up the VM now, or skip it if it needs no backups.";
          };
      case SKIPPED, RETIRED, UNKNOWN -> null;
    };
  }

  /** The most likely remedy comes first. */
  List<NightlyActionJson> of(VmLife vm) {
    return switch (vm.stage()) {
      case DELETED, RETIRED -> vm.status() == null ? List.of() : List.of(retire(vm));
      case ELSEWHERE ->
          vm.isDefined()
              ? List.of(adopt(vm), skip(vm))
              : vm.isOverdue() ? List.of(retire(vm)) : List.of();
      case ACTIVE -> vm.needsAttention() ? List.of(backUp(vm), skip(vm)) : List.of();
      case SKIPPED, UNKNOWN -> List.of();
    };
  }

  /** Saving any setting of a renamed VM also renames its table. */
  NightlyActionJson of(StaleTable table) {
    Vm vm = table.renamed();
    if (vm != null) {
      return new NightlyActionJson(
          "rename-settings",
          "Update settings",
          settings.command(List.of(setSkip(vm.uuid(), table.skips()))));
    }
    List<Key> keys = table.keys().isEmpty() ? List.of(Key.SKIP) : table.keys();
    var words =
        keys.stream().distinct().map(key -> "--set=vm." + table.name() + "." + key.text() + "=");
    return new NightlyActionJson(
        "remove-settings", "Remove settings", settings.command(words.toList()));
  }

  private NightlyActionJson backUp(VmLife vm) {
    return new NightlyActionJson(
        "back-up", "Back up now", settings.command(List.of("--", vm.uuid())));
  }

  private NightlyActionJson adopt(VmLife vm) {
    List<String> words = storeArguments();
    words.addAll(List.of("backup", "--connect=" + libvirtUri, "--adopt"));
    VmSettings own = settings.of(new Vm(vm.uuid(), vm.name()));
    own.excludedDisks().forEach(disk -> words.add("--exclude=" + vm.uuid() + ":" + disk));
    settings
        .list(Key.DROP, new Vm(vm.uuid(), vm.name()))
        .forEach(what -> words.add("--drop=" + what));
    words.addAll(List.of("--", vm.uuid()));
    return new NightlyActionJson("adopt", "Adopt and back up", words);
  }

  private NightlyActionJson skip(VmLife vm) {
    return new NightlyActionJson(
        "skip", "Skip", settings.command(List.of(setSkip(vm.uuid(), true))));
  }

  private static String setSkip(String uuid, boolean isSkipped) {
    return "--set=vm." + uuid + ".skip=" + isSkipped;
  }

  private NightlyActionJson retire(VmLife vm) {
    List<String> words = storeArguments();
    words.addAll(List.of("backups", "--forget=" + vm.uuid()));
    return new NightlyActionJson("retire", "Retire", words);
  }

  NightlyActionJson reviewRetention() {
    return new NightlyActionJson(
        "review-retention", "Review retention", settings.command(List.of("--dry-run")));
  }
}
