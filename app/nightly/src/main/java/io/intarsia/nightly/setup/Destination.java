package io.intarsia.nightly.setup;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.NightlyRun;
import io.intarsia.library.backup.NightlyStep;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.mirror.Remote;
import io.intarsia.nightly.HostState;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of the job's off-site copies.
 *
 * @param kind {@link Key#MIRROR} or {@link Key#PUSH}
 * @param name without credentials
 * @param updated when it was last complete; null if it never was, or that is unknown
 * @param error that of the latest attempt
 * @param keepsAll false if the job removes older backups from it
 */
record Destination(
    Key kind, String name, @Nullable Instant updated, @Nullable String error, boolean keepsAll) {
  static List<Destination> all(
      NightlySettings settings,
      List<MirrorStatus> mirrors,
      List<BackupStatus> vms,
      @Nullable NightlyRun lastRun)
      throws IOException {
    List<Destination> all = new ArrayList<>();
    for (String address : settings.destinations(Key.MIRROR)) {
      String name = Passwords.hidden(settings.withoutSecrets(address));
      String recorded = Remote.statusName(address);
      MirrorStatus mirror =
          mirrors.stream()
              .filter(each -> each.destination().equals(recorded))
              .findFirst()
              .orElse(null);
      if (mirror == null) {
        all.add(new Destination(Key.MIRROR, name, null, error(lastRun, Key.MIRROR, name), true));
      } else {
        String message = mirror.lastUpdate().message();
        all.add(
            new Destination(
                Key.MIRROR, name, mirror.updated(), message.isEmpty() ? null : message, true));
      }
    }
    for (String address : settings.destinations(Key.PUSH)) {
      String name = Passwords.hidden(settings.withoutSecrets(address));
      Instant pushed = new HostState(settings).pushed(address);
      boolean keepsAll = Key.PUSH_KEEP.stream().noneMatch(settings::isSet);
      all.add(
          new Destination(
              Key.PUSH,
              name,
              pushed == null ? newestCopy(vms, name) : pushed,
              error(lastRun, Key.PUSH, name),
              keepsAll));
    }
    return all;
  }

  private static @Nullable Instant newestCopy(List<BackupStatus> vms, String name) {
    return vms.stream()
        .flatMap(vm -> Stream.ofNullable(vm.check(BackupCheck.Kind.OFFSITE)))
        .filter(check -> check.detail().equals(name))
        .map(BackupCheck::time)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /** A step names its destination only if there are several. */
  private static @Nullable String error(@Nullable NightlyRun run, Key kind, String name) {
    return Stream.ofNullable(run)
        .flatMap(each -> each.failures().stream())
        .filter(step -> List.of(kind.text(), kind.text() + " " + name).contains(step.name()))
        .map(NightlyStep::message)
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether a backup is known to have been copied here. A push covers only a VM's current image.
   */
  boolean has(VersionSummary point, @Nullable BackupStatus vm) {
    Instant created = Instant.parse(point.created()).truncatedTo(ChronoUnit.SECONDS);
    boolean isUpdatedSince = updated != null && !updated.isBefore(created);
    if (kind == Key.MIRROR) {
      return isUpdatedSince;
    }
    BackupCheck last =
        vm != null && vm.image().equals(point.image()) ? vm.check(BackupCheck.Kind.OFFSITE) : null;
    return last != null
        && (isUpdatedSince || last.detail().equals(name))
        && (keepsAll ? point.version() <= last.version() : point.version() == last.version());
  }
}
