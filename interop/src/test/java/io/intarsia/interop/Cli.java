package io.intarsia.interop;

import io.intarsia.cli.InProcess;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command line under test, on one store. Commands run in the test's process, which saves the
 * start of a JVM for each. They get a process of their own where the test asks for one ({@link
 * #start}), with {@code -Dintarsia.long=true}, and with another command under test.
 */
public final class Cli {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final String MAIN = "io.intarsia.cli.Main";
  private static final String CLASS_PATH =
      System.getProperty("surefire.test.class.path", System.getProperty("java.class.path", ""));

  /** Another command to test, such as the launcher; else the classes of this build. */
  private static final @Nullable String COMMAND = System.getenv("INTARSIA_COMMAND");

  public static final boolean ALWAYS_PROCESSES =
      COMMAND != null || Boolean.getBoolean("intarsia.long");

  /** A timeout that is generous even on a heavily loaded machine. */
  private static final long LIMIT_MINUTES = 20;

  /** The executable that runs a command in its own process. */
  private static final @Nullable String PROGRAM =
      COMMAND == null ? System.getProperty("intarsia.program") : COMMAND;

  private static final long DUMP_SECONDS = 10;
  private static final Path NATIVE = NativeLibraries.unpack();

  /** With {@code -Dintarsia.backend=vm}, every test that opens a system does so in the VM. */
  public static final @Nullable String BACKEND = System.getProperty("intarsia.backend");

  private final Path store;
  private final @Nullable String backend;

  private Cli(Path store, @Nullable String backend) {
    this.store = store;
    this.backend = backend;
  }

  /** The exit status and output of a command. */
  public record Outcome(int status, byte[] out, String err) {}

  /** The command line on a store that may or may not exist. */
  public static Cli at(Path store) {
    return new Cli(store, BACKEND);
  }

  /** The command line on a store that it creates. */
  public static Cli create(Path store) {
    Cli cli = new Cli(store, BACKEND);
    cli.good("init");
    return cli;
  }

  public Path store() {
    return store;
  }

  public Outcome run(Object... args) {
    return ALWAYS_PROCESSES ? end(start(args), args) : runInProcess(args);
  }

  private Outcome runInProcess(Object... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status = InProcess.run(words(args), out, err);
    return new Outcome(status, out.toByteArray(), err.toString(StandardCharsets.UTF_8));
  }

  public List<String> words(Object... args) {
    List<String> words = new ArrayList<>(List.of("--store", store.toString()));
    for (Object arg : args) {
      words.add(arg.toString());
    }
    int command = 2;
    while (command < words.size() - 1 && words.get(command).startsWith("-")) {
      command++;
    }
    if (backend != null
        && !words.contains("--backend")
        && opensSystem(words.subList(command, words.size()))) {
      words.add(command + 1, "--backend=" + backend);
    }
    return words;
  }

  private static boolean opensSystem(List<String> command) {
    return !command.isEmpty()
        && !command.contains("--save")
        && (List.of("edit", "put", "rebase", "patch").contains(command.getFirst())
            || (command.getFirst().equals("mount") && command.contains("--rw")));
  }

  /**
   * The same, but with this back end, {@code vm} or {@code host}; null leaves it to the program.
   */
  public Cli withBackend(@Nullable String name) {
    return new Cli(store, name);
  }

  /** Runs a command that must fail with status 1 and one error line that contains the text. */
  public void refused(String words, Object... args) {
    refused(1, words, args);
  }

  /** Like {@link #refused}, but expects a usage error (status 2), whatever the store contains. */
  public void misused(String words, Object... args) {
    refused(2, words, args);
  }

  private void refused(int status, String words, Object... args) {
    Outcome outcome = run(args);
    List<String> lines =
        outcome.err.lines().filter(line -> line.matches("intarsia: (?!opening ).*")).toList();
    if (outcome.status != status || lines.size() != 1 || !lines.getFirst().contains(words)) {
      throw new AssertionError(
          List.of(args)
              + ": not refused with '"
              + words
              + "': "
              + outcome.status
              + ", "
              + outcome.err);
    }
  }

  /** Runs a command that must succeed and returns its standard output. */
  public byte[] good(Object... args) {
    Outcome outcome = run(args);
    if (outcome.status != 0) {
      throw new AssertionError(List.of(args) + ": " + outcome.status + ", " + outcome.err);
    }
    return outcome.out;
  }

  /** Runs a command that must succeed, with {@code --json}. */
  public JsonNode json(Object... args) {
    Object[] words = new Object[args.length + 1];
    words[0] = "--json";
    System.arraycopy(args, 0, words, 1, args.length);
    return MAPPER.readTree(good(words));
  }

  /**
   * Starts a command and waits until it has opened the store or ended, so that a kill after that
   * hits its work and not the start of its JVM.
   */
  public Running startInStore(Object... args) throws InterruptedException {
    File sessions = store.resolve("sessions").toFile();
    List<String> before = List.of(Objects.requireNonNull(sessions.list()));
    Running running = start(args);
    while (before.containsAll(List.of(Objects.requireNonNull(sessions.list())))
        && !running.process.waitFor(2, TimeUnit.MILLISECONDS)) {}
    return running;
  }

  /** Starts a command in its own process, which the test may kill. */
  public Running start(Object... args) {
    return start(List.of(), args);
  }

  /**
   * Starts a command through a wrapper.
   *
   * @param wrapper the command prefix, such as {@code sh -c '... exec "$@"' sh}
   */
  public Running start(List<String> wrapper, Object... args) {
    List<String> words = new ArrayList<>(wrapper);
    words.addAll(PROGRAM == null ? jvm(MAIN) : List.of(PROGRAM));
    words.addAll(words(args));
    try {
      Path out = Files.createTempFile("intarsia-out", "");
      Path err = Files.createTempFile("intarsia-err", "");
      ProcessBuilder builder = new ProcessBuilder(words);
      builder.environment().put("LC_ALL", "C.UTF-8");
      builder.environment().remove("JAVA_TOOL_OPTIONS");
      Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
      return new Running(process, out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes an executable that runs the command line, for use by scripts.
   *
   * @param directory where to write it
   */
  public static Path program(Path directory) throws IOException {
    String words = "'" + (PROGRAM == null ? String.join("' '", jvm(MAIN)) : PROGRAM) + "'";
    Path program = directory.resolve("intarsia");
    Files.writeString(program, "#!/bin/sh\nexport LC_ALL=C.UTF-8\nexec " + words + " \"$@\"\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    return program;
  }

  /** The JVM options with which a command starts the program under test as its own child. */
  public static List<String> launcherOptions() {
    return PROGRAM == null ? List.of() : List.of("-Dintarsia.launcher=" + PROGRAM);
  }

  /**
   * The command that runs a class of this build. It uses the AOT cache of the assembled program, if
   * there is one, but none of the launcher's options.
   */
  public static List<String> jvm(String mainClass) {
    List<String> words = new ArrayList<>(plainJvm());
    String classPath = CLASS_PATH;
    if (COMMAND == null && PROGRAM != null) {
      Path program = Path.of(PROGRAM);
      words.add("-XX:AOTCache=" + program.resolveSibling("intarsia.aot"));
      words.add("-XX:-AOTReplayTraining");
      words.add(
          "-Dintarsia.sha256.library=" + program.resolveSibling("native/libintarsia-sha256.so"));
      String jars =
          program.resolveSibling("intarsia.jar") + ":" + program.resolveSibling("bouncycastle.jar");
      classPath = mainClass.equals(MAIN) ? jars : jars + ":" + CLASS_PATH;
    }
    words.addAll(List.of("-cp", classPath, mainClass));
    return words;
  }

  private static List<String> plainJvm() {
    return List.of(
        Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-BytecodeVerificationRemote",
        "-Xmx300m",
        "-XX:-UsePerfData",
        "-Xlog:disable",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "-Dorg.sqlite.lib.path=" + NATIVE,
        "-Dorg.sqlite.lib.name=" + NativeLibraries.SQLITE,
        "-Dorg.sqlite.tmpdir=" + NATIVE,
        "-DZstdNativePath=" + NATIVE.resolve(NativeLibraries.ZSTD));
  }

  /** A running command, and the files that receive its output. */
  public record Running(Process process, Path out, Path err) {}

  /** Takes a thread dump of a hung command, and kills it. */
  private static String threadDump(Running running) throws IOException, InterruptedException {
    Tool.run("sh", "-c", "kill -QUIT " + running.process.pid());
    running.process.waitFor(DUMP_SECONDS, TimeUnit.SECONDS);
    running.process.destroyForcibly();
    return Files.readString(running.out);
  }

  /** Waits for a command. */
  public static Outcome end(Running running, Object... args) {
    try {
      running.process.getOutputStream().close();
      if (!running.process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
        throw new AssertionError(List.of(args) + ": it does not end\n" + threadDump(running));
      }
      int status = running.process.exitValue();
      byte[] out = Files.readAllBytes(running.out);
      String err = new String(Files.readAllBytes(running.err), StandardCharsets.UTF_8);
      Files.delete(running.out);
      Files.delete(running.err);
      return new Outcome(status, out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(List.of(args).toString(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
