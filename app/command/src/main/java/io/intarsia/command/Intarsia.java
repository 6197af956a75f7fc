package io.intarsia.command;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Messages;
import io.intarsia.command.terminal.ProgressTicks;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The top-level command: the global options, and the way to the store and the output. */
public final class Intarsia extends Command {
  private final Argument<Path> store =
      option(
          described(
                  "--store",
                  "DIR|URL|unix:PATH|FILE.toml",
                  "The store to use: a directory, a server's URL or socket,"
                      + " ssh://[USER@]HOST[:PORT]/PATH, a cluster file, or a mirror such as"
                      + " s3:bucket/images (read-only). Default: $INTARSIA_STORE, then the store"
                      + " named in config.toml, then ~/.intarsia; see 'intarsia help where'.")
              .type(Path.class)
              .scopeType(ScopeType.INHERIT));
  private final Argument<Path> keyFile =
      option(
          described(
                  "--key-file",
                  "FILE",
                  "Read the key of an encrypted store from FILE. Without this option, Intarsia runs"
                      + " $INTARSIA_KEY_COMMAND to get the key. If that variable is not set, you"
                      + " are prompted.")
              .type(Path.class)
              .scopeType(ScopeType.INHERIT));
  private final Argument<Boolean> json = globalFlag("Print the result as JSON.", JSON);
  private final Argument<Boolean> quiet =
      globalFlag("Suppress progress and success messages.", "-q", "--quiet");
  private final Argument<Boolean> verbose =
      globalFlag(
          "Log the store location and each long-running step to standard error.",
          "-v",
          "--verbose");

  private final Argument<ProgressFormat> progressFormat =
      option(
          described(
                  "--progress",
                  "json",
                  "Print progress and messages to standard error as lines of JSON.")
              .type(ProgressFormat.class)
              .scopeType(ScopeType.INHERIT));

  private final Argument<List<String>> acceptedGaps =
      optionsOr(
          AcceptedGaps.ALL,
          OptionSpec.builder(AcceptedGaps.OPTION)
              .paramLabel("NAME")
              .scopeType(ScopeType.INHERIT)
              .description(
                  "Do not exit with 5 because NAME or IMAGE:NAME was left out. Repeatable. Without"
                      + " a name, accept whatever was left out."));

  private final Streams streams;
  private final StoreAccess stores;
  private final CommandOutput output;
  private final CommandGaps gaps;
  private final @Nullable ServerContext context;
  private @Nullable CommandLine line;

  /** Supports stores in directories, but not clusters. */
  public Intarsia(Streams streams) {
    this(streams, (named, _) -> StoreBackend.of(named));
  }

  public Intarsia(Streams streams, Locator locator) {
    this(streams, locator, null);
  }

  /**
   * @param context the context for all commands; overrides {@code --store}
   */
  public Intarsia(Streams streams, ServerContext context) {
    this(streams, (named, _) -> StoreBackend.of(named), context);
  }

  private Intarsia(Streams streams, Locator locator, @Nullable ServerContext context) {
    super(
        "Intarsia is a deduplicating store for virtual machine images.",
        "An image is a named series of versions. Intarsia keeps only one copy of shared data, lets"
            + " you browse the files in every version, and reproduces each disk bit for bit.");
    spec().name("intarsia");
    flag(
        OptionSpec.builder("-h", "--help")
            .usageHelp(true)
            .scopeType(ScopeType.INHERIT)
            .description("Show this help and exit."));
    flag(
        OptionSpec.builder("-V", "--version")
            .versionHelp(true)
            .description("Show the program version and exit."));
    examples( // the overview shows the first two
        "intarsia checkin --upstream debian-13  # Download Debian",
        "intarsia run debian-13  # Boot it and open a shell",
        "intarsia checkin debian.qcow2 debian  # Store an image",
        "intarsia ls debian:/etc  # List files in it",
        "intarsia checkout debian@1 debian.raw  # Write version 1 to a file");
    synopsis("COMMAND [ARGUMENT...]");
    this.streams = streams;
    this.stores = new StoreAccess(this, store, keyFile, locator, context);
    this.output = new CommandOutput(this, context);
    this.gaps = new CommandGaps(output, acceptedGaps);
    this.context = context;
  }

  private Argument<Boolean> globalFlag(String description, String... names) {
    return flag(OptionSpec.builder(names).description(description).scopeType(ScopeType.INHERIT));
  }

  @Override
  public Integer call() {
    throw wrongUsage("missing command");
  }

  /** Attaches the parser. Called once, before parsing. */
  public void runBy(CommandLine whole) {
    line = whole;
  }

  /** The top-level parser. */
  public CommandLine line() {
    return Objects.requireNonNull(line);
  }

  /** The parser of the running command, or the top-level one if no command was given. */
  public CommandLine running() {
    ParseResult parsed = line().getParseResult();
    return parsed.hasSubcommand() ? parsed.subcommand().commandSpec().commandLine() : line();
  }

  /**
   * The name of the running command; null for the nightly job's own instance, which parses nothing.
   */
  public @Nullable String commandName() {
    return line == null ? null : running().getCommandName();
  }

  /** The stores that the running command supports. A command must have been given. */
  StoreSupport supportedStores() {
    return ((Command) running().getCommandSpec().userObject()).storeSupport();
  }

  /** Creates the exception for a usage error. */
  public ParameterException wrongUsage(String why) {
    return new ParameterException(running(), why);
  }

  public Streams streams() {
    return streams;
  }

  public StoreAccess stores() {
    return stores;
  }

  public CommandOutput output() {
    return output;
  }

  public CommandGaps gaps() {
    return gaps;
  }

  /** Short for {@link CommandOutput#progress}. */
  public Messages progress() {
    return output.progress();
  }

  /** Short for {@link CommandOutput#note}. */
  public void note(String message) {
    output.note(message);
  }

  /** Short for {@link CommandOutput#hint}. */
  public void hint(String message) {
    output.hint(message);
  }

  /** The program's part of an XDG base directory. A system service may have no $HOME. */
  public Path userDirectory(String variable, String otherwise) {
    Map<String, String> environment = streams().environment();
    String named = environment.getOrDefault(variable, "");
    String home = environment.getOrDefault("HOME", "");
    return named.startsWith("/")
        ? Path.of(named, "intarsia")
        : Path.of(home.isEmpty() ? System.getProperty("user.home") : home, otherwise, "intarsia");
  }

  /** A file in the directory of the host's {@code config.toml}. */
  public Path hostConfigFile(String name) {
    return DefaultStore.hostFile(streams.environment()).resolveSibling(name);
  }

  public boolean json() {
    return json.get();
  }

  /**
   * Rejects {@code --json} for a command that cannot print JSON.
   *
   * @param otherwise what is printed instead, such as "help prints text"
   */
  public void refuseJson(String otherwise) {
    if (json()) {
      throw wrongUsage(otherwise + ", not JSON; omit " + JSON);
    }
  }

  /** Whether the nightly job runs this command, on a store that it has selected. */
  public boolean isNightlyStep() {
    return streams.environment().containsKey(ProgressTicks.VARIABLE);
  }

  /** Whether a server runs this command for a client, who sees only its document. */
  public boolean isRunByServer() {
    return context != null;
  }

  /** Whether success messages are suppressed. */
  public boolean isQuiet() {
    return quiet.get();
  }

  /** Whether steps are logged. They are logged even with {@code -q}. */
  public boolean isVerbose() {
    return verbose.get();
  }

  /** Whether progress and messages are printed as lines of JSON. */
  public boolean hasJsonProgress() {
    return progressFormat.orNull() == ProgressFormat.json;
  }

  /** Checks in the file named in the request, or the image that the server supplied. */
  public CheckInResult checkIn(Library library, CheckInRequest request) throws IOException {
    return context == null
        ? library.checkIn(request, progress())
        : context.checkIn(request, progress());
  }

  enum ProgressFormat {
    json
  }

  /** Resolves store locations. */
  @FunctionalInterface
  public interface Locator {

    /**
     * Resolves a {@code --store} value that is not a server.
     *
     * @param program its environment provides any credentials that the store needs
     */
    StoreBackend find(Path named, Intarsia program) throws IOException;

    /** Opens a mirror until {@link #closeMirrors}. */
    default StoreBackend find(MirrorAddress mirror, Intarsia program) throws IOException {
      throw new LibraryException("this program cannot open the mirror " + mirror);
    }

    default void closeMirrors() {}
  }
}
