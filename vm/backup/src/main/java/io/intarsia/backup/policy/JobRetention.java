package io.intarsia.backup.policy;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.history.RemoveResult;
import io.intarsia.library.history.Retention;
import io.intarsia.library.history.RetentionPlan;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How the nightly job applies a policy to one image. Scheduled backups are counted among
 * themselves, so a manual one never displaces them. A manual backup stays for some days, and then
 * for as long as the policy selects it from all backups.
 */
public final class JobRetention {
  /** Finds the versions that a policy would remove. */
  @FunctionalInterface
  public interface Planner {
    List<Integer> expired(Retention policy) throws IOException;
  }

  private final LibraryServices library;
  private final String image;
  private final Retention policy;
  private final int manualDays;
  private final List<VersionSummary> earlier;
  private final Instant now;

  /**
   * @param earlier the versions before the new backup
   * @param now the time of the new backup
   */
  private JobRetention(
      LibraryServices library,
      String image,
      Retention policy,
      int manualDays,
      List<VersionSummary> earlier,
      Instant now) {
    this.library = library;
    this.image = image;
    this.policy = policy;
    this.manualDays = manualDays;
    this.earlier = earlier;
    this.now = now;
  }

  /** The versions that a scheduled backup would remove now. */
  public static List<Integer> predict(
      LibraryServices library, String image, Retention policy, int manualDays, Planner afterBackup)
      throws IOException {
    var job =
        new JobRetention(
            library, image, policy, manualDays, library.versions(image), Instant.now());
    Retention base = job.sparingToday(false);
    return joined(
        afterBackup.expired(job.exempting(base, BackupDescription::isManualBackup)),
        job.expiredManual(base, afterBackup));
  }

  /**
   * Removes the old backups of an image, whose newest version tells the time.
   *
   * @param policy must not be {@link Retention#NOTHING}
   */
  public static RemoveResult apply(
      LibraryServices library, String image, Retention policy, int manualDays) throws IOException {
    List<VersionSummary> earlier = new ArrayList<>(library.versions(image));
    if (earlier.isEmpty()) {
      return new RemoveResult(image, List.of(), false, List.of(), List.of());
    }
    VersionSummary newest = earlier.removeLast();
    boolean isManual = BackupDescription.isManualBackup(newest);
    Retention kept =
        isManual ? policy.exempting(joined(policy.exempt(), List.of(newest.version()))) : policy;
    return new JobRetention(library, image, kept, manualDays, earlier, time(newest))
        .remove(isManual);
  }

  private RemoveResult remove(boolean isManualRun) throws IOException {
    Planner planner = rules -> library.removeAllBut(image, rules, true).versions();
    Retention base = sparingToday(isManualRun);
    Retention scheduled = exempting(base, BackupDescription::isManualBackup);
    List<Integer> manual = expiredManual(base, planner);
    RemoveResult result = library.removeAllBut(image, scheduled, false);
    List<String> warnings = new ArrayList<>(result.warnings());
    for (int number : manual) {
      ImageReference version = new ImageReference(image, number);
      warnings.addAll(library.remove(version, true).warnings());
      library.recovery().removeWithGrace(version);
    }
    return new RemoveResult(image, joined(result.versions(), manual), false, warnings, List.of());
  }

  /** Only a scheduled run whose rules count hours or versions thins out the current day. */
  private Retention sparingToday(boolean isManualRun) {
    if (!isManualRun && (policy.last() > 0 || policy.hourly() > 0)) {
      return policy;
    }
    ZoneId zone = ZoneId.of(Objects.requireNonNullElse(policy.timeZone(), "UTC"));
    LocalDate today = LocalDate.ofInstant(now, zone);
    return exempting(policy, each -> LocalDate.ofInstant(time(each), zone).equals(today));
  }

  private List<Integer> expiredManual(Retention base, Planner planner) throws IOException {
    Instant limit = now.minus(Duration.ofDays(manualDays));
    Predicate<VersionSummary> isRecent = each -> time(each).isAfter(limit);
    List<Integer> old = numbers(isRecent.negate().and(BackupDescription::isManualBackup));
    if (old.isEmpty() || !RetentionPlan.isPlausible(earlier, library.removed(image), now)) {
      return List.of();
    }
    return planner
        .expired(exempting(base, isRecent.and(BackupDescription::isManualBackup)))
        .stream()
        .filter(old::contains)
        .toList();
  }

  private Retention exempting(Retention base, Predicate<VersionSummary> test) {
    return base.exempting(joined(base.exempt(), numbers(test)));
  }

  private List<Integer> numbers(Predicate<VersionSummary> test) {
    return earlier.stream().filter(test).map(VersionSummary::version).toList();
  }

  private static Instant time(VersionSummary version) {
    return Instant.parse(version.created());
  }

  private static List<Integer> joined(List<Integer> a, List<Integer> b) {
    return Stream.concat(a.stream(), b.stream()).distinct().sorted().toList();
  }
}
