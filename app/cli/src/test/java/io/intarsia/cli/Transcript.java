package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the {@code console} blocks of a page in order, and compares what they show with what the
 * commands print. {@code intarsia} runs in this process, and its standard error follows its
 * standard output. Other commands run in a shell in the home directory. {@code sudo} is ignored. A
 * command must succeed unless {@code echo $?} follows it. A line of three dots stands for omitted
 * lines of output.
 */
public final class Transcript {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```console\n(.*?)```");
  private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
  private static final String SHOW_STATUS = "$ echo $?";
  private static final String PROGRAM = "intarsia() { " + program() + " \"$@\"; }; ";

  private final Path home;
  private final Queue<String> blocks = new ArrayDeque<>();
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> paths = new LinkedHashMap<>();
  private final Map<String, String> options = new HashMap<>();
  private final Map<String, String> masks = new LinkedHashMap<>();
  private Predicate<String> needsShell = _ -> false;
  private final Map<String, Runnable> clients = new HashMap<>();

  /** Reads a page, named from the repository's root. The store is {@code home/.intarsia}. */
  public Transcript(String page, Path home) throws IOException {
    this.home = home;
    BLOCK
        .matcher(Files.readString(Path.of("../..", page)))
        .results()
        .forEach(block -> blocks.add(block.group(1).stripIndent()));
    environment.put("HOME", home.toString());
    environment.put("PATH", System.getenv().getOrDefault("PATH", "/usr/bin"));
    environment.put("INTARSIA_HOST_CONFIG", "/dev/null");
    mask("(\\d+ min )?[\\d.]+ (s|ms)\\b", "DURATION");
  }

  /** Lets a path or remote on the page stand for a path of the test. Relative paths need this. */
  public Transcript path(String shown, Path actual) {
    paths.put(shown, actual.toString());
    return this;
  }

  /** Replaces text that varies between runs, both on the page and in the output. */
  public Transcript mask(String regex, String replacement) {
    masks.put(regex, replacement);
    return this;
  }

  /** Sets an environment variable for {@code intarsia}. */
  public Transcript variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Adds an option that the page does not show to each use of a subcommand. */
  public Transcript option(String subcommand, String option) {
    options.put(subcommand, option);
    return this;
  }

  /** Masks what depends on the clock or on the layout that mke2fs has chosen, and alignment. */
  public Transcript maskSizesAndTimes() {
    return mask("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d", "TIME")
        .mask("[\\d.]+ ([KM]i)?B\\b", "SIZE")
        .mask(" +", " ")
        .mask("(?m)^ ", "");
  }

  /**
   * Runs {@code intarsia} in the shell too, in commands that contain a match. That costs a JVM, but
   * allows shell syntax, and shows the output of the programs that it starts.
   */
  public Transcript inShell(String regex) {
    needsShell = Pattern.compile(regex).asPredicate();
    return this;
  }

  /** Lets a command that starts a server run for as long as its client does. */
  public Transcript server(String command, Runnable client) {
    clients.put(command, client);
    return this;
  }

  /** Checks the remaining blocks, of which there must be at least one. */
  public void checkRest() throws IOException, InterruptedException {
    do {
      checkNext();
    } while (!blocks.isEmpty());
  }

  /** Checks one block, so that the test can prepare the one after it. */
  public void checkNext() throws IOException, InterruptedException {
    String block = blocks.remove();
    Queue<String> commands =
        new ArrayDeque<>(block.lines().filter(line -> line.startsWith("$ ")).toList());
    StringBuilder printed = new StringBuilder();
    while (!commands.isEmpty()) {
      String command = commands.remove();
      Run run = run(command.replaceFirst("^\\$ (sudo )?", ""));
      if (command.contains("intarsia umount ")) {
        awaitMountProcess(withActualPaths(command.substring(command.lastIndexOf(' ') + 1)));
      }
      // The back end that opens an image depends on the host.
      String output = (run.text() + run.err()).replaceAll("(?m)^intarsia: opening .*\n", "");
      printed.append(command).append('\n').append(withShownPaths(output));
      if (SHOW_STATUS.equals(commands.peek())) {
        printed.append(commands.remove()).append('\n').append(run.status()).append('\n');
      } else {
        assertThat(run.status()).as("the exit status after%n%s", printed).isZero();
      }
    }
    assertThat(masked(printed.toString())).as("%n%s", printed).matches(pattern(masked(block)));
  }

  /** The process that served a mount still uses the store for a moment after {@code umount}. */
  private static void awaitMountProcess(String point) throws IOException {
    for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
      if (List.of(process.info().arguments().orElse(new String[0])).contains(point)) {
        Polling.eventually(() -> hasExited(process));
      }
    }
  }

  /** In a container without an init process, an orphan stays a zombie, which counts as alive. */
  private static boolean hasExited(ProcessHandle process) {
    try {
      return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))
          .containsAll(List.of("State:\tZ (zombie)", "Threads:\t1"));
    } catch (IOException e) {
      return !process.isAlive();
    }
  }

  private static String pattern(String block) {
    return block
        .lines()
        .map(line -> line.equals("...") ? "(?:(?!\\$ ).*\n)+" : Pattern.quote(line) + "\n")
        .collect(Collectors.joining());
  }

  /** Runs a shell command that must succeed, to prepare what a page assumes. */
  public static void shell(Path directory, String command)
      throws IOException, InterruptedException {
    Run run = runShell(directory, Map.of(), command);
    assertThat(run.status()).as("%s: %s", command, run.text()).isZero();
  }

  private Run run(String command) throws IOException, InterruptedException {
    if (!command.startsWith("intarsia ") || needsShell.test(command)) {
      return runShell(home, environment, PROGRAM + withActualPaths(command));
    }
    String[] arguments =
        WORD.matcher(command)
            .results()
            .skip(1)
            .map(word -> withActualPaths(word.group().replace("'", "")))
            .flatMap(word -> Stream.concat(Stream.of(word), Stream.ofNullable(options.get(word))))
            .toArray(String[]::new);
    Runnable client = clients.get(command);
    return client == null
        ? Run.in(environment, false, arguments)
        : Run.serving(home, client, arguments);
  }

  private static Run runShell(Path directory, Map<String, String> environment, String command)
      throws IOException, InterruptedException {
    // A command that continues in the background would keep a pipe open.
    Path output = Files.createTempFile("transcript", "");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("(INTARSIA|SUDO|XDG)_.*|JAVA_TOOL_OPTIONS"));
    builder.environment().putAll(environment);
    Process shell = builder.start();
    shell.getOutputStream().close();
    Run run = new Run(shell.waitFor(), Files.readAllBytes(output), "");
    Files.delete(output);
    return run;
  }

  /** The assembled program if there is one, because it starts faster. */
  private static String program() {
    String assembled = System.getProperty("intarsia.program", "");
    if (!assembled.isEmpty()) {
      return "'" + assembled + "'";
    }
    return "CLASSPATH='%s' '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:-UsePerfData --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow %s"
        .formatted(
            System.getProperty("java.class.path"),
            System.getProperty("java.home"),
            Main.class.getName());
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
