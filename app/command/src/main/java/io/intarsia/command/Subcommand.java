package io.intarsia.command;

import io.intarsia.command.terminal.Elements;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A command of the program, with access to the global options and the standard streams. */
public abstract class Subcommand extends Command {
  protected final Intarsia program;

  protected Subcommand(Intarsia program, String... description) {
    super(description);
    this.program = program;
  }

  /** Reports a usage error if the condition holds. */
  protected final void refuseIf(boolean condition, String message) {
    if (condition) {
      throw program.wrongUsage(message);
    }
  }

  /** Returns what {@link JsonOutput#print} prints. It is called only with {@code --json}. */
  @FunctionalInterface
  protected interface Document {
    @Nullable Object get() throws IOException;
  }

  @FunctionalInterface
  protected interface Printer<T> {
    void print(T output) throws IOException;
  }

  /** Prints a result: as JSON with {@code --json}, otherwise to {@link #text()}. */
  protected final void printResult(Document document, Printer<TextOutput> asText)
      throws IOException {
    printReport(false, document, asText);
  }

  /** Prints a result that is a list in JSON. */
  protected final <T> void printList(
      List<T> items, Function<T, Record> element, Printer<TextOutput> asText) throws IOException {
    printResult(() -> items.stream().map(element).toList(), asText);
  }

  /** Prints a list as it is produced. */
  protected final void printStream(Elements<Record> elements, Printer<TextOutput> asText)
      throws IOException {
    printResult(() -> elements, asText);
  }

  /** Prints a success message: as JSON with {@code --json}, otherwise to {@link #report()}. */
  protected final void printReport(Document document, Printer<TextOutput> asText)
      throws IOException {
    printReport(true, document, asText);
  }

  /** Prints a report whose text {@code -q} suppresses only if {@code isSuppressible} is true. */
  protected final void printReport(
      boolean isSuppressible, Document document, Printer<TextOutput> asText) throws IOException {
    printIfJson(document);
    if (!program.json()) {
      try (TextOutput text = report(isSuppressible)) {
        asText.print(text);
      }
    }
  }

  protected final void printIfJson(Document document) throws IOException {
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.print(document.get());
      }
    }
  }

  protected final JsonOutput json() {
    return new JsonOutput(program.streams().out(), this::warnings, program.gaps()::all);
  }

  /** The warnings to include in a JSON document. */
  List<String> warnings() {
    return program.output().warnings();
  }

  /** The output for success messages, which {@code -q} suppresses. */
  protected final TextOutput report() {
    return program.output().report();
  }

  /** An output that {@code -q} suppresses only if the argument is true. */
  protected final TextOutput report(boolean isSuppressible) {
    return isSuppressible ? report() : text();
  }

  /** The output for results, which is never suppressed. */
  protected final TextOutput text() {
    return program.output().text();
  }
}
