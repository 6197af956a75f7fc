package io.intarsia.nightly.settings;

import io.intarsia.library.history.Retention;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a job keeps of one VM, or at one destination.
 *
 * @param retention as in the settings, {@link Retention#NOTHING} stands for every backup
 */
public record Kept(Retention retention, int manualDays) {
  public boolean isAll() {
    return retention.equals(Retention.NOTHING);
  }

  Kept union(Kept other) {
    return new Kept(
        isAll() || other.isAll() ? Retention.NOTHING : retention.union(other.retention),
        Math.max(manualDays, other.manualDays));
  }

  /** Whether this keeps every backup that the other does. */
  boolean covers(Kept other) {
    return isAll() || union(other).equals(this);
  }

  /** The counts in words, such as {@code 7 daily, 4 weekly}. */
  public String text() {
    return isAll()
        ? "all"
        : Stream.concat(Stream.of(retention), retention.otherZones().stream())
            .flatMap(each -> each.counts().entrySet().stream())
            .map(rule -> rule.getValue() + " " + rule.getKey())
            .collect(Collectors.joining(", "));
  }

  /** The counts, and whatever else makes this keep more than a narrower policy. */
  public String textBeside(Kept narrower) {
    String text = text();
    if (!isAll() && !Objects.equals(retention.timeZone(), narrower.retention.timeZone())) {
      text += " in the time zone " + Objects.requireNonNullElse(retention.timeZone(), "UTC");
    }
    if (!isAll() && manualDays > narrower.manualDays) {
      text += ", manual backups for " + manualDays + " days";
    }
    return text;
  }
}
