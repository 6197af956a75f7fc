package io.intarsia.nightly.setup;

import io.intarsia.backup.take.Vm;
import io.intarsia.library.Library;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.SettingsDraft;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gives a new host the retention of the lost one, whose older backups the packaged policy might
 * remove. A mirror is not trusted with other settings, such as commands and destinations.
 */
record RecoveredPolicy(SettingsDraft draft, SetupRequest request, Consumer<String> warnings) {

  void copyFrom(Library mirror) throws IOException {
    NightlyRun run =
        mirror.backups().latestRuns().stream()
            .filter(each -> !each.setting(Key.MIRROR.text()).isEmpty())
            .max(Comparator.comparing(NightlyRun::started))
            .orElse(null);
    if (run == null || run.failures().stream().anyMatch(step -> step.name().equals("settings"))) {
      for (Key key : Key.KEEP) {
        set(key, "");
      }
      warnings.accept(
          "the lost host's retention is unknown, so all backups are kept until you set one");
      return;
    }
    for (Key key : Key.values()) {
      if (isRetention(key) || key == Key.TIME_ZONE) {
        set(key, run.setting(key.text()));
      }
    }
    List<Vm> vms = Vm.known(List.of(), mirror.backups().list());
    for (NightlyRun.Setting each : run.settings()) {
      int dot = each.name().lastIndexOf('.');
      Key key = dot > "vm.".length() ? Key.named(each.name().substring(dot + 1)) : null;
      if (key != null && isRetention(key) && !request.has(each.name())) {
        String name = each.name().substring("vm.".length(), dot);
        Vm vm = vms.stream().filter(it -> it.is(name)).findFirst().orElse(new Vm("", name));
        draft.set(vm, key, List.of(each.value()));
      }
    }
  }

  private static boolean isRetention(Key key) {
    return Key.KEEP.contains(key) || key == Key.MANUAL_DAYS;
  }

  private void set(Key key, String value) throws IOException {
    if (!request.has(key.text())) {
      draft.set(key, value);
    }
  }
}
