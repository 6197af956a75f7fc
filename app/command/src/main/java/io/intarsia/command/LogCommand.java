package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.history.LogEntry;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.TypeConversionException;

/** {@code intarsia log}. */
final class LogCommand extends LibraryCommand {
  private final Word<String> name =
      optionalParameter(
          "NAME", Arguments::name, "Only what happened to this image, also if it was removed.");
  private final Word<LocalDate> since =
      option(
          "--since",
          "DAY",
          LogCommand::day,
          "Only what happened on this day (UTC) or later, such as 2026-12-01.");

  LogCommand(Intarsia program) {
    super(
        program,
        "log",
        "Lists who changed what in the library, the oldest change first.",
        "Changes by older releases have '-' where those kept no user or time.");
    examples("intarsia log", "intarsia log debian --since 2026-12-01", "intarsia --json log");
  }

  private static LocalDate day(String text) {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new TypeConversionException("'" + text + "' is no day; write it as 2026-12-01");
    }
  }

  @Override
  protected int run(Library library) throws IOException {
    LocalDate day = since.orNull();
    Instant start = day == null ? null : day.atStartOfDay(ZoneOffset.UTC).toInstant();
    List<LogEntry> entries = library.log(name.orNull(), start);
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.array();
        for (LogEntry entry : entries) {
          json.object()
              .put("record", entry.record())
              .put("time", entry.time())
              .put("user", entry.user())
              .put("action", entry.action())
              .put("image", entry.image())
              .putOptional("version", entry.version())
              .put("detail", entry.detail())
              .endObject();
        }
        json.endArray();
      }
      return ExitStatus.DONE;
    }
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"TIME", "USER", "ACTION", "IMAGE", "DETAIL"});
    for (LogEntry entry : entries) {
      rows.add(
          new String[] {
            Times.text(entry.time()),
            MessageLine.of(Objects.requireNonNullElse(entry.user(), "-")),
            entry.action(),
            entry.image() + (entry.version() == null ? "" : "@" + entry.version()),
            MessageLine.of(Objects.requireNonNullElse(entry.detail(), ""))
          });
    }
    try (TextOutput text = text()) {
      text.table(rows, "lllll");
    }
    return ExitStatus.DONE;
  }
}
