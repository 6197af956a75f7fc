package io.intarsia.nightly;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.catalog.Gap;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.nightly.settings.NightlySettings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Collects the results of {@link Preflight}, without secrets. */
public final class Checklist {
  private static final String PREFIX = "intarsia: ";

  enum Status {
    OK,
    WARNING,
    INCOMPLETE,
    FAILED,
    SKIPPED;

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param check such as `store`, `mirror s3:bucket` or `mail`; not unique
  /// @param status `ok`, `warning`, `incomplete`, `failed` or `skipped`
  /// @param remedy the next step; every failure has one
  private record NightlyCheckJson(
      String check, Status status, String message, @Nullable String remedy) {}

  private final NightlySettings settings;
  private final Consumer<String> starting;
  private final List<NightlyCheckJson> results = new ArrayList<>();

  private final List<Gap> gaps = new ArrayList<>();

  Checklist(NightlySettings settings, Consumer<String> starting) {
    this.settings = settings;
    this.starting = starting;
  }

  void add(String check, Status status, String message, @Nullable String remedy) {
    results.add(
        new NightlyCheckJson(
            shown(check), status, shown(message), remedy == null ? null : shown(remedy)));
  }

  /**
   * Runs a check, and returns whether it has passed. Its notes turn success into a warning.
   *
   * @param remedies gives the next step for a failure's message
   */
  boolean run(String check, String success, UnaryOperator<String> remedies, Step.Work work)
      throws InterruptedIOException {
    starting.accept(shown(check));
    List<String> lines = new CopyOnWriteArrayList<>();
    Step step = new Step(check, null, null, new JobOutput(_ -> {}, lines::add, (_, _) -> {}));
    boolean hasPassed = step.run(work);
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
    List<String> notes =
        lines.stream()
            .filter(line -> line.startsWith(PREFIX))
            .map(line -> line.substring(PREFIX.length()))
            .toList();
    if (!hasPassed) {
      String remedy = remedies.apply(step.message());
      add(check, Status.FAILED, step.message().replace("; " + remedy, ""), remedy);
    } else if (notes.isEmpty()) {
      add(check, Status.OK, success, null);
    } else {
      add(check, Status.WARNING, success + ", but " + String.join("; ", notes), null);
    }
    return hasPassed;
  }

  void add(String check, Gap gap) {
    gaps.add(gap);
    if (!gap.accepted()) {
      add(check, Status.INCOMPLETE, gap.reason(), "to accept this, use " + gap.acceptance());
    }
  }

  /** What the job would leave out. */
  public List<Gap> gaps() {
    return List.copyOf(gaps);
  }

  private String shown(String text) {
    return MessageLine.safe(Passwords.hidden(settings.withoutSecrets(text)));
  }

  public boolean hasFailed() {
    return results.stream().anyMatch(each -> each.status() == Status.FAILED);
  }

  public void text(TextOutput text, boolean onlyProblems) throws IOException {
    for (NightlyCheckJson each : results) {
      if (!onlyProblems || (each.status() != Status.OK && each.status() != Status.SKIPPED)) {
        text.line("%-8s %s: %s".formatted(each.status().text(), each.check(), each.message()));
        if (each.remedy() != null) {
          text.line("         -> " + each.remedy());
        }
      }
    }
  }

  public List<Record> json() {
    return List.copyOf(results);
  }
}
