package io.intarsia.cli.command.other;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** {@code intarsia completion}: prints a completion script, and answers that script's queries. */
public final class CompletionCommand extends Subcommand {
  /** The command line up to the cursor. */
  private static final String LINE = "INTARSIA_COMPLETE";

  /** The part of the last word that the shell replaces. Bash also splits words at =, : and @. */
  private static final String END = "INTARSIA_COMPLETE_END";

  /** Words without shell metacharacters. Names come from a server and cannot be trusted. */
  private static final Pattern PLAIN = Pattern.compile("[\\w.@:/-]+");

  private final Argument<Shell> shell =
      parameter("bash|zsh", Shell.class, "The shell to generate the script for.");

  public CompletionCommand(Intarsia program) {
    super(
        program,
        "Print a shell completion script.",
        "The script completes commands, options, and the names of files, images and VMs.",
        "For an encrypted store, image names are completed only if the command line includes"
            + " --key-file.");
    examples(
        "source <(intarsia completion bash)",
        "intarsia completion zsh > ~/.intarsia-completion",
        "(echo; echo 'source ~/.intarsia-completion') >> ~/.zshrc");
    withoutJson();
  }

  @Override
  public Integer call() throws IOException {
    program.refuseJson("completion prints a script");
    Map<String, String> environment = program.streams().environment();
    try (TextOutput text = new TextOutput(program.streams().out(), false)) {
      if (environment.containsKey(LINE)) {
        answer(text, environment);
      } else {
        try (InputStream script = getClass().getResourceAsStream("completion." + shell.get())) {
          text.text(Objects.requireNonNull(script).readAllBytes());
        }
      }
    }
    return ExitStatus.DONE;
  }

  private void answer(TextOutput text, Map<String, String> environment) throws IOException {
    List<String> words = ShellWords.of(environment.getOrDefault(LINE, ""), environment);
    Completion completion = new Completion(program.line().getCommandSpec(), words, environment);
    text.line(completion.takesFiles() ? "files" : "words");
    String typed = completion.typed();
    int kept = Math.max(0, typed.length() - environment.getOrDefault(END, typed).length());
    for (String word : completion.words()) {
      if (word.startsWith(typed) && PLAIN.matcher(word).matches()) {
        text.line(word.substring(kept));
      }
    }
  }

  enum Shell {
    bash,
    zsh
  }
}
