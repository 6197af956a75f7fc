package io.intarsia.command.organize;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.LogEntry;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.TypeConversionException;

public final class LogCommand extends LibraryCommand {
  private final Argument<String> name =
      optionalParameter(
          "NAME",
          Converters::name,
          "Show only the changes to this image. This also works for an image that has been"
              + " removed.");
  private final Argument<Instant> since =
      option(
          "--since",
          "DATE|TIME",
          LogCommand::start,
          "Show only changes on or after this date (UTC), such as 2026-12-01, or within the last"
              + " TIME, such as 7d.");

  public LogCommand(Intarsia program) {
    super(
        program,
        "Show who changed what in the store.",
        "Changes are listed oldest first. Older releases of Intarsia did not always record the user"
            + " or the time. A missing value is shown as '-'.");
    withoutOtherStoreWarning();
    examples("intarsia log", "intarsia log debian --since 2026-12-01", "intarsia --json log");
  }

  private static Instant start(String text) {
    try {
      return text.matches("[-+\\d]*|.*-.*")
          ? LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant()
          : Instant.now().minus(Durations.parse(text));
    } catch (DateTimeParseException e) {
      throw new TypeConversionException(
          "invalid date '"
              + text
              + "': expected YYYY-MM-DD, such as 2026-12-01, or a duration, such as 7d");
    }
  }

  @Override
  protected int run(LibraryServices library) throws IOException {

    List<LogEntry> entries = library.log(name.orNull(), since.orNull());
    printResult(() -> entries, text -> text(text, entries));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, List<LogEntry> entries) throws IOException {
    new Columns<LogEntry>()
        .left("TIME (UTC)", entry -> Times.text(entry.time()))
        .left("USER", entry -> MessageLine.of(Objects.requireNonNullElse(entry.user(), "-")))
        .left("ACTION", LogEntry::action)
        .left(
            "IMAGE",
            entry -> entry.image() + (entry.version() == null ? "" : "@" + entry.version()))
        .left("DETAIL", entry -> MessageLine.of(Objects.requireNonNullElse(entry.detail(), "")))
        .print(text, entries);
  }
}
