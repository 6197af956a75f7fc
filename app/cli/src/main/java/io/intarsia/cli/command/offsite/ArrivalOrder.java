package io.intarsia.cli.command.offsite;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.Received;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Warns about the place that dates have given to versions from another store. */
final class ArrivalOrder {
  private ArrivalOrder() {}

  /** Never fails, because the versions have already arrived. */
  static List<String> warnings(Library receiver, List<Received> received) {
    Map<String, Set<ImageReference>> added = new TreeMap<>();
    for (Received each : received) {
      if (each.added()) {
        added
            .computeIfAbsent(each.name(), _ -> new HashSet<>())
            .add(new ImageReference(each.name(), each.version()));
      }
    }
    List<String> warnings = new ArrayList<>();
    added.forEach((image, own) -> {
      try {
        List<VersionSummary> versions = receiver.versions(image);
        Stream.of(whyPassedOver(versions, own), whyUncertain(versions, own))
            .filter(Objects::nonNull)
            .forEach(warnings::add);
      } catch (IOException e) {
        DebugLog.ignored("cannot list the versions that have arrived", e);
      }
    });
    return warnings;
  }

  /** Warns if a version has a higher number than the default, but an earlier place. */
  private static @Nullable String whyPassedOver(
      List<VersionSummary> versions, Set<ImageReference> received) {
    VersionSummary highest =
        versions.stream().max(Comparator.comparingInt(VersionSummary::version)).orElse(null);
    if (highest == null || highest.held() != null || !received.contains(highest.reference())) {
      return null;
    }
    return versions.stream()
        .skip(versions.indexOf(highest) + 1L)
        .filter(VersionSummary::isDefault)
        .findFirst()
        .map(current ->
            "%1$s is older than %2$s, so '%3$s' refers to %2$s"
                .formatted(highest.reference(), current.reference(), current.image()))
        .orElse(null);
  }

  /** Warns if only implausible dates put the received versions after the previous newest one. */
  private static @Nullable String whyUncertain(
      List<VersionSummary> versions, Set<ImageReference> received) {
    List<VersionSummary> latest =
        versions.reversed().stream()
            .takeWhile(each -> received.contains(each.reference()))
            .toList();
    List<VersionSummary> earlier = versions.subList(0, versions.size() - latest.size());
    if (latest.isEmpty()
        || earlier.isEmpty()
        || earlier.getLast().reference().toString().equals(latest.getLast().derivedFrom())) {
      return null;
    }
    VersionSummary newest = versions.getLast();
    VersionSummary previous = earlier.getLast();
    boolean isPlausible =
        date(newest).isBefore(Instant.now().plus(BackupStatus.MAX_CLOCK_SKEW))
            && !date(newest).isBefore(date(previous))
            && earlier.stream().noneMatch(each -> date(each).isAfter(date(previous)));
    return isPlausible
        ? null
        : "%s (%s) is taken to be newer than %s (%s), but a clock may have been wrong; check both before you restore or remove versions"
            .formatted(
                newest.reference(), newest.created(), previous.reference(), previous.created());
  }

  private static Instant date(VersionSummary version) {
    return Instant.parse(version.created());
  }
}
