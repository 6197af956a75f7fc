package io.intarsia.command;

import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.history.Retention;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** The {@code --keep} options and {@code --time-zone} of a command. */
public final class RetentionOptions implements Supplier<Retention> {
  private final Map<String, Argument<Integer>> counts = new HashMap<>();
  private final Argument<ZoneId> zone;

  RetentionOptions(Command command) {
    keep(
        command,
        "last",
        "Keep the newest N versions, and remove older ones. You can combine --keep options to keep more. Damaged"
            + " and protected versions do not count. The default version is always kept.");
    keep(command, "hourly", each("hour"));
    keep(command, "daily", each("day"));
    keep(command, "weekly", each("week"));
    keep(command, "monthly", each("month"));
    keep(command, "yearly", each("year"));
    zone =
        command.option(
            "--time-zone",
            "ZONE",
            text -> Converters.parsed(() -> Retention.zone(text)),
            "The time zone in which the --keep options count days, such as Europe/Berlin or local. Default: UTC.");
  }

  private static String each(String period) {
    return "For each of the last N %ss that have versions, keep the newest version of that %s."
        .formatted(period, period);
  }

  private void keep(Command command, String rule, String description) {
    counts.put(
        rule,
        command.option(
            "--keep-" + rule,
            "N",
            Converters.number(1, "a number of versions to keep, at least 1"),
            description));
  }

  /** The policy; {@link Retention#NOTHING} without a {@code --keep} option. */
  @Override
  public Retention get() {
    return Retention.of(rule -> Objects.requireNonNull(counts.get(rule)).orElse(0)).in(zone());
  }

  public ZoneId zone() {
    return zone.orElse(ZoneOffset.UTC);
  }
}
