package io.intarsia.nightly.setup;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.backup.CopiedBackups;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of the job's off-site copies.
 *
 * @param kind {@link Key#MIRROR} or {@link Key#PUSH}
 * @param name without credentials
 * @param updated when it was last complete; null if it never was, or that is unknown
 * @param error that of the latest attempt
 * @param versions the backups that it was last seen to hold, as {@code NAME@V}
 * @param isExact false if it may hold others too
 */
record Destination(
    Key kind,
    String name,
    @Nullable Instant updated,
    @Nullable String error,
    Set<String> versions,
    boolean isExact) {
  static List<Destination> all(
      NightlySettings settings,
      List<MirrorStatus> mirrors,
      List<CopiedBackups> copies,
      @Nullable NightlyRun lastRun)
      throws IOException {
    List<Destination> all = new ArrayList<>();
    for (String address : mirrorAddresses(settings)) {
      String name = Passwords.hidden(settings.withoutSecrets(address));
      String recorded = Remote.statusName(address);
      List<CopiedBackups> held =
          copies.stream()
              .filter(
                  each -> each.isMirror() && Remote.statusName(each.destination()).equals(recorded))
              .toList();
      MirrorStatus mirror =
          mirrors.stream()
              .filter(each -> each.destination().equals(recorded))
              .findFirst()
              .orElse(null);
      if (mirror == null) {
        all.add(of(Key.MIRROR, name, newest(held), error(lastRun, Key.MIRROR, name), held));
      } else {
        String message = mirror.lastUpdate().message();
        all.add(of(Key.MIRROR, name, mirror.updated(), message.isEmpty() ? null : message, held));
      }
    }
    for (String address : settings.destinations(Key.PUSH)) {
      String name = Passwords.hidden(settings.withoutSecrets(address));
      List<CopiedBackups> held =
          copies.stream()
              .filter(
                  each -> !each.isMirror() && each.destination().equals(Passwords.hidden(address)))
              .toList();
      Instant pushed = new HostState(settings).pushed(address);
      all.add(
          of(
              Key.PUSH,
              name,
              pushed == null ? newest(held) : pushed,
              error(lastRun, Key.PUSH, name),
              held));
    }
    return all;
  }

  /** Includes the source of a recovery, even if the job is not set to update it. */
  private static List<String> mirrorAddresses(NightlySettings settings) {
    List<String> addresses = new ArrayList<>(settings.destinations(Key.MIRROR));
    String source = settings.store().recoverFrom();
    if (source != null
        && addresses.stream()
            .map(Remote::statusName)
            .noneMatch(Remote.statusName(source)::equals)) {
      addresses.add(source);
    }
    return addresses;
  }

  private static Destination of(
      Key kind,
      String name,
      @Nullable Instant updated,
      @Nullable String error,
      List<CopiedBackups> held) {
    Set<String> versions = new HashSet<>();
    held.forEach(each -> versions.addAll(each.versions()));
    boolean isExact =
        held.isEmpty() ? updated == null : held.stream().allMatch(CopiedBackups::isExact);
    return new Destination(kind, name, updated, error, versions, isExact);
  }

  private static @Nullable Instant newest(List<CopiedBackups> held) {
    return held.stream()
        .flatMap(each -> Stream.ofNullable(each.newest()))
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

  boolean has(VersionSummary point) {
    return versions.contains(point.image() + "@" + point.version());
  }
}
