package io.intarsia.server.page;

import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host's Cockpit page, as its nightly job recorded it. Clients write that record, and Cockpit
 * asks for an administrator's password, so an address on any other host is ignored.
 */
public record CockpitLink(String host, String url) {
  private static final String SETTING = "cockpit";
  private static final Pattern URL = Pattern.compile("https?://([\\w.-]+)(?::\\d{1,5})?/[\\w./-]*");

  /** The page on a VM's host; null if none of the latest runs names one. */
  public static @Nullable CockpitLink of(List<NightlyRun> latest, BackupStatus vm) {
    NightlyRun run = NightlyRun.of(latest, vm);
    return run == null ? null : of(run);
  }

  /** The page on a run's host; null if it has none. */
  public static @Nullable CockpitLink of(NightlyRun run) {
    if (!run.isDefaultJob()) {
      return null; // the page knows only the default job and its store
    }
    for (NightlyRun.Setting setting : run.settings()) {
      Matcher url = URL.matcher(setting.value());
      if (setting.name().equals(SETTING) && url.matches() && url.group(1).equals(run.host())) {
        return new CockpitLink(run.host(), setting.value());
      }
    }
    return null;
  }

  /** The URL that opens a VM's restore dialog. */
  public String restore(BackupStatus vm) {
    return url + "#/?restore=" + PageUrl.encoded(vm.uuid());
  }
}
