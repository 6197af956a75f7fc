package io.intarsia.cli.command;

import io.intarsia.command.Commands;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Library;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine;

/** The names in a store, for a shell that completes a word. Any failure means no names. */
final class KnownNames {
  private static final String SECONDS = "INTARSIA_COMPLETE_SECONDS";
  private static final int USUAL_SECONDS = 3;

  private final List<String> storeOptions;
  private final Map<String, String> environment;

  /**
   * @param storeOptions {@code --store} and {@code --key-file}, as far as the line has them
   */
  KnownNames(List<String> storeOptions, Map<String, String> environment) {
    this.storeOptions = storeOptions;
    this.environment = new HashMap<>(environment);
    this.environment.remove("INTARSIA_KEY_COMMAND"); // it may ask for a passphrase
  }

  /** Names of images; with versions where {@code typed} has an {@code @}. */
  List<String> images(String typed) {
    int at = typed.indexOf('@');
    if (at < 0) {
      return ask(library -> library.list().stream().map(ImageSummary::name).toList());
    }
    return ask(library ->
        library.versions(typed.substring(0, at)).stream()
            .map(version -> version.image() + "@" + version.version())
            .toList());
  }

  List<String> liveImages() {
    return ask(library -> {
      try (LiveService live = LiveService.of(library)) {
        return live.list().stream().map(LiveImage::name).toList();
      }
    });
  }

  /** A server that does not answer is left behind; the process ends soon. */
  private List<String> ask(Question question) {
    List<String> names = new CopyOnWriteArrayList<>();
    try {
      Thread.ofPlatform().daemon().name("names").start(() -> run(question, names)).join(patience());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.copyOf(names);
  }

  private Duration patience() {
    String said = environment.getOrDefault(SECONDS, "");
    return Duration.ofSeconds(said.matches("\\d{1,4}") ? Integer.parseInt(said) : USUAL_SECONDS);
  }

  private void run(Question question, List<String> names) {
    OutputStream nowhere = OutputStream.nullOutputStream();
    Streams silent =
        new Streams(
            InputStream.nullInputStream(),
            nowhere,
            new PrintStream(nowhere),
            false,
            false,
            environment);
    List<String> words = new ArrayList<>(List.of("names"));
    words.addAll(storeOptions);
    String[] args = words.toArray(String[]::new);
    CommandLine line =
        new Commands()
            .with("names", program -> new Asking(program, question, names))
            .line(new Intarsia(silent, StorePlace::of), args);
    line.setExpandAtFiles(false);
    line.setExecutionExceptionHandler((_, _, _) -> ExitStatus.FAILED);
    line.setParameterExceptionHandler((_, _) -> ExitStatus.WRONG_USAGE);
    line.execute(args);
  }

  private interface Question {
    List<String> answer(Library library) throws IOException;
  }

  /** Opens the store as every command does. */
  private static final class Asking extends LibraryCommand {
    private final Question question;
    private final List<String> names;

    Asking(Intarsia program, Question question, List<String> names) {
      super(program, "names");
      this.question = question;
      this.names = names;
    }

    @Override
    protected int run(Library library) throws IOException {
      names.addAll(question.answer(library));
      return ExitStatus.DONE;
    }
  }
}
