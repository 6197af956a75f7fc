package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the {@code console} blocks of a page in order, and compares what they show with what the
 * commands print. {@code intarsia} runs in this process, and its standard error follows its
 * standard output. Other commands run in a shell in the home directory. A command must succeed
 * unless {@code echo $?} follows it. A line of three dots stands for omitted lines of output.
 */
public final class Transcript {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```console\n(.*?)```");
  private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
  private static final String SHOW_STATUS = "$ echo $?";

  private final Path home;
  private final Queue<String> blocks = new ArrayDeque<>();
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> paths = new LinkedHashMap<>();
  private final Map<String, String> options = new HashMap<>();
  private final Map<String, String> masks = new LinkedHashMap<>();

  /** Reads a page, named from the repository's root. The store is {@code home/.intarsia}. */
  public Transcript(String page, Path home) throws IOException {
    this.home = home;
    BLOCK
        .matcher(Files.readString(Path.of("../..", page)))
        .results()
        .forEach(block -> blocks.add(block.group(1).stripIndent()));
    environment.put("HOME", home.toString());
    environment.put("PATH", System.getenv().getOrDefault("PATH", "/usr/bin"));
    mask("(\\d+ min )?[\\d.]+ (s|ms)\\b", "DURATION");
  }

  /** Lets a path or remote on the page stand for a path of the test. Relative paths need this. */
  Transcript path(String shown, Path actual) {
    paths.put(shown, actual.toString());
    return this;
  }

  /** Replaces text that varies between runs, both on the page and in the output. */
  public Transcript mask(String regex, String replacement) {
    masks.put(regex, replacement);
    return this;
  }

  /** Sets an environment variable for {@code intarsia}. */
  Transcript variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Adds an option that the page does not show to each use of a subcommand. */
  Transcript option(String subcommand, String option) {
    options.put(subcommand, option);
    return this;
  }

  /** Checks the remaining blocks, of which there must be at least one. */
  public void checkRest() throws IOException, InterruptedException {
    do {
      checkNext();
    } while (!blocks.isEmpty());
  }

  /** Checks one block, so that the test can prepare the one after it. */
  void checkNext() throws IOException, InterruptedException {
    String block = blocks.remove();
    Queue<String> commands =
        new ArrayDeque<>(block.lines().filter(line -> line.startsWith("$ ")).toList());
    StringBuilder printed = new StringBuilder();
    while (!commands.isEmpty()) {
      String command = commands.remove();
      Run run = run(command.substring(2));
      printed.append(command).append('\n').append(withShownPaths(run.text() + run.err()));
      if (SHOW_STATUS.equals(commands.peek())) {
        printed.append(commands.remove()).append('\n').append(run.status()).append('\n');
      } else {
        assertThat(run.status()).as("the exit status after%n%s", printed).isZero();
      }
    }
    assertThat(masked(printed.toString())).as("%n%s", printed).matches(pattern(masked(block)));
  }

  private static String pattern(String block) {
    return block
        .lines()
        .map(line -> line.equals("...") ? "(?:(?!\\$ ).*\n)+" : Pattern.quote(line) + "\n")
        .collect(Collectors.joining());
  }

  /** Runs a shell command that must succeed, to prepare what a page assumes. */
  static void shell(Path directory, String command) throws IOException, InterruptedException {
    Run run = runShell(directory, command);
    assertThat(run.status()).as("%s: %s", command, run.text()).isZero();
  }

  private Run run(String command) throws IOException, InterruptedException {
    if (!command.startsWith("intarsia ")) {
      return runShell(home, withActualPaths(command));
    }
    String[] arguments =
        WORD.matcher(command)
            .results()
            .skip(1)
            .map(word -> withActualPaths(word.group().replace("'", "")))
            .flatMap(word -> Stream.concat(Stream.of(word), Stream.ofNullable(options.get(word))))
            .toArray(String[]::new);
    return Run.in(environment, false, arguments);
  }

  private static Run runShell(Path directory, String command)
      throws IOException, InterruptedException {
    Process shell =
        new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    shell.getOutputStream().close();
    byte[] output = shell.getInputStream().readAllBytes();
    return new Run(shell.waitFor(), output, "");
  }

  private String withActualPaths(String text) {
    for (var path : paths.entrySet()) {
      text = text.replace(path.getKey(), path.getValue());
    }
    return text;
  }

  private String withShownPaths(String text) {
    for (var path : paths.entrySet()) {
      text = text.replace(path.getValue(), path.getKey());
    }
    return text;
  }

  private String masked(String text) {
    for (var mask : masks.entrySet()) {
      text = text.replaceAll(mask.getKey(), mask.getValue());
    }
    return text;
  }
}
