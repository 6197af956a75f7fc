package io.intarsia.command;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.Messages;
import io.intarsia.command.terminal.ProgressBar;
import io.intarsia.command.terminal.ProgressLines;
import io.intarsia.command.terminal.Streams;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckIn;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreExistsException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The program's own options, and what they give to every command. */
public final class Intarsia extends Command {
  /** Bytes; measured in docs/internals/decisions. */
  static final int DEFAULT_CHUNK_SIZE = 64 << 10;

  private static final String STORE_VARIABLE = "INTARSIA_STORE";

  private final Word<Path> store =
      option(
          described(
                  "--store",
                  "DIR|URL|unix:PATH|FILE.toml",
                  "The store to use: a directory, a server's URL or socket, or a cluster file."
                      + " Default: $INTARSIA_STORE if set, otherwise ~/.intarsia.")
              .type(Path.class)
              .scopeType(ScopeType.INHERIT));
  private final Word<Path> keyFile =
      option(
          described(
                  "--key-file",
                  "FILE",
                  "Read the key of an encrypted store from FILE. Default: run $INTARSIA_KEY_COMMAND if"
                      + " set, otherwise prompt.")
              .type(Path.class)
              .scopeType(ScopeType.INHERIT));
  private final Word<Boolean> json =
      flag(
          OptionSpec.builder(JSON)
              .description("Print the result as JSON.")
              .scopeType(ScopeType.INHERIT));
  private final Word<Boolean> quiet =
      flag(
          OptionSpec.builder("-q", "--quiet")
              .description("Suppress progress and success messages.")
              .scopeType(ScopeType.INHERIT));
  private final Word<Boolean> verbose =
      flag(
          OptionSpec.builder("-v", "--verbose")
              .description("Log the store location and each long-running step to standard error.")
              .scopeType(ScopeType.INHERIT));

  private final Streams streams;
  private final Places places;
  private final @Nullable Given given;
  private @Nullable CommandLine line;
  private @Nullable Messages messages;

  /** Finds stores in directories only. */
  public Intarsia(Streams streams) {
    this(streams, (named, _) -> StoreLocation.of(named));
  }

  public Intarsia(Streams streams, Places places) {
    this(streams, places, null);
  }

  /**
   * @param given what all commands work on, whatever is said of a store
   */
  Intarsia(Streams streams, Given given) {
    this(streams, (named, _) -> StoreLocation.of(named), given);
  }

  private Intarsia(Streams streams, Places places, @Nullable Given given) {
    super(
        "intarsia",
        "Intarsia is a deduplicating library for virtual machine images. It stores shared"
            + " data only once, lets you browse the files in every version, and reproduces each"
            + " disk bit for bit.");
    flag(
        OptionSpec.builder("-h", "--help")
            .usageHelp(true)
            .scopeType(ScopeType.INHERIT)
            .description("Show this help and exit."));
    flag(
        OptionSpec.builder("-V", "--version")
            .versionHelp(true)
            .description("Show the program version and exit."));
    examples(
        "intarsia checkin debian.qcow2 debian  # Store an image",
        "intarsia ls debian:/etc  # List files in it",
        "intarsia checkout debian@1 debian.raw  # Write version 1 to a file");
    synopsis("COMMAND [ARGUMENT...]");
    this.streams = streams;
    this.places = places;
    this.given = given;
  }

  @Override
  public Integer call() {
    throw wrongUsage("missing command");
  }

  /** Says which command line this is of; once, before it is read. */
  void runBy(CommandLine whole) {
    line = whole;
  }

  /** The whole command line. */
  public CommandLine line() {
    return Objects.requireNonNull(line);
  }

  /** The part of it that says what is being done: that of the command, if it names one. */
  public CommandLine running() {
    ParseResult parsed = line().getParseResult();
    return parsed.hasSubcommand() ? parsed.subcommand().commandSpec().commandLine() : line();
  }

  /** What to throw for words that do not go together. */
  public ParameterException wrongUsage(String why) {
    return new ParameterException(running(), why);
  }

  public Streams streams() {
    return streams;
  }

  public boolean json() {
    return json.get();
  }

  /**
   * Refuses {@code --json} where nothing has it written.
   *
   * @param otherwise who writes what instead
   */
  public void refuseJson(String otherwise) {
    if (json()) {
      throw wrongUsage(otherwise + ", not JSON; omit " + JSON);
    }
  }

  /** Receives the progress and the warnings of a long operation. */
  public Progress progress() {
    return messages();
  }

  /** Removes the progress bar of work that failed. */
  void endProgress() {
    messages().clear();
  }

  private synchronized Messages messages() {
    if (messages == null) {
      messages = newMessages();
    }
    return messages;
  }

  private Messages newMessages() {
    if (given != null && given.progress() != null) {
      return Messages.to(given.progress());
    }
    if (isVerbose()) {
      return Messages.to(new ProgressLines(streams.err()));
    }
    return streams.errIsTerminal() && !isQuiet()
        ? Messages.to(new ProgressBar(streams.err()))
        : Messages.withoutProgress(streams.err());
  }

  /** The JSON document on standard output. If it is an object, it ends with the warnings. */
  public JsonOutput jsonOutput() {
    return new JsonOutput(streams.out(), this::warnings);
  }

  List<String> warnings() {
    return messages().warnings();
  }

  /** Whether reports of work that went well are left out. */
  public boolean isQuiet() {
    return quiet.get();
  }

  /** Whether steps are named. With {@code -q} they are all that is printed. */
  public boolean isVerbose() {
    return verbose.get();
  }

  /** Names the store, if {@code -v} asks for it. */
  void nameStore() {
    if (isVerbose()) {
      ServerAddress server = server();
      messages().inform("using store " + (server == null ? storeDirectory() : server));
    }
  }

  /** Where a report of work goes: standard output, or nowhere with {@code -q}. */
  public TextOutput report() {
    OutputStream out = isQuiet() ? OutputStream.nullOutputStream() : streams.out();
    return new TextOutput(out, streams.outIsTerminal());
  }

  /** A note that is no warning, so {@code -q} leaves it out. */
  public void hint(String message) {
    if (!isQuiet()) {
      messages().inform(message);
    }
  }

  /** Checks in the file that the request names, or what a server was given instead. */
  CheckInResult checkIn(Library library, CheckInRequest request) throws IOException {
    return given == null
        ? library.checkIn(request, progress())
        : given.checkIn(request, progress());
  }

  /** Prints a warning, even with {@code -q}, and adds it to the JSON document. */
  public void note(String message) {
    messages().note(message);
  }

  /**
   * The directory of the store.
   *
   * @throws ParameterException if a server has the store
   */
  public Path storeDirectory() {
    if (server() != null) {
      throw wrongUsage(
          "this command needs direct access to the store; specify its directory with --store");
    }
    return named().toAbsolutePath().normalize();
  }

  private Path named() {
    Path said = store.orNull();
    if (said != null) {
      return said;
    }
    String variable = streams.environment().get(STORE_VARIABLE);
    return variable != null && !variable.isEmpty()
        ? Path.of(variable)
        : DefaultStore.of(streams.environment());
  }

  /** The server that has the store; null for a store of which the files are here. */
  public @Nullable ServerAddress server() {
    try {
      ServerAddress server = ServerAddress.parse(named().toString());
      if (server == null && given == null) {
        LocalPath.ofStore(named());
      }
      return server;
    } catch (LibraryException e) {
      throw wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  /** Opens the store that exists. */
  Library open() throws IOException {
    if (given != null) {
      return given.library();
    }
    ServerAddress server = server();
    if (server != null) {
      if (!keyFile.isAbsent()) {
        throw new KeyException("the server holds the key to its store; omit --key-file");
      }
      return open(server);
    }
    StoreLocation place = place();
    if (!keyFile.isAbsent() && place.exists() && !StoreKeys.exist(place)) {
      throw new KeyException(place.directory() + " is not encrypted; omit --key-file");
    }
    return Libraries.open(place, keys(), Principal.ofProcess());
  }

  /** Where the store lies. */
  StoreLocation place() throws IOException {
    return place(storeDirectory());
  }

  /** Where another store lies. */
  public StoreLocation place(Path named) throws IOException {
    return places.find(named, this);
  }

  /** Whether the store is one for many hosts, which a file describes. */
  public boolean isCluster() {
    return Files.isRegularFile(storeDirectory());
  }

  /** Opens the library of a server. */
  public Library open(ServerAddress server) throws IOException {
    return RemoteLibrary.open(new KeptTokens(streams.environment()).access(server));
  }

  /** Where the store's key comes from, should one be needed. */
  public KeyInput keys() {
    return new KeyInput(keyFile.orNull(), streams);
  }

  /** What {@code --key-file} names; null without it. */
  public @Nullable Path keyFile() {
    return keyFile.orNull();
  }

  /** Refuses to create an unencrypted store while a key is configured. */
  void refuseKey() throws KeyException {
    if (!keyFile.isAbsent()) {
      throw new KeyException("--key-file requires --encrypt when creating a store");
    }
    if (keys().isConfigured()) {
      throw new KeyException(
          "$INTARSIA_KEY_COMMAND is set: use 'intarsia init --encrypt', or unset it to create an"
              + " unencrypted store");
    }
  }

  /**
   * Opens the store, and creates it first only if it is {@code ~/.intarsia}. For unattended
   * commands: any other store that is missing may be on a file system that is not mounted.
   */
  public Library openOrCreateDefault() throws IOException {
    return streams.environment().getOrDefault(STORE_VARIABLE, "").isEmpty()
        ? openOrCreate(null)
        : open();
  }

  /**
   * Opens the store. Unless {@code --store} names it, a missing store is created first.
   *
   * @param first an image that must be readable for the store to be created, or null
   */
  Library openOrCreate(@Nullable CheckInRequest first) throws IOException {
    if (given != null || server() != null) {
      return open();
    }
    Path directory = storeDirectory();
    if (store.isAbsent() && !Store.exists(directory) && mayCreate(directory)) {
      if (keys().isConfigured()) {
        throw new KeyException(
            "no store found in "
                + directory
                + "; create an encrypted one with 'intarsia init --encrypt'");
      }
      if (first != null) {
        CheckIn.requireImage(first);
      }
      try {
        return Libraries.create(directory, DEFAULT_CHUNK_SIZE);
      } catch (StoreExistsException e) {
        return open(); // another first check-in was faster, or the header is lost
      }
    }
    return open();
  }

  /** An existing directory may be an empty mount point, unless a creation was interrupted there. */
  private static boolean mayCreate(Path directory) {
    return !Files.exists(directory, LinkOption.NOFOLLOW_LINKS)
        || Files.isDirectory(directory.resolve("packs"));
  }

  /** Finds the files of stores. */
  @FunctionalInterface
  public interface Places {

    /**
     * What {@code --store} names, other than a server.
     *
     * @param program has the secrets in its environment that the store may need
     */
    StoreLocation find(Path named, Intarsia program) throws IOException;
  }
}
