package io.intarsia.command;

import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.FileArguments;
import io.intarsia.command.terminal.KeyInput;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckIn;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.LocalPath;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.ClientClones;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.NoSuchStoreException;
import io.intarsia.store.error.RecoveryNeededException;
import io.intarsia.store.error.StoreExistsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Selects the store that a command works on, and opens or creates it. */
public final class StoreAccess {
  /** In bytes. The benchmarks behind this value are in docs/internals/decisions. */
  static final int DEFAULT_CHUNK_SIZE = 64 << 10;

  private final Intarsia program;
  private final Streams streams;
  private final Argument<Path> store;
  private final Argument<Path> keyFile;
  private final Intarsia.Locator locator;
  private final @Nullable ServerContext context;
  private final Map<@Nullable Path, KeyInput> keyInputs = new HashMap<>();
  private @Nullable DefaultStore chosen;
  private @Nullable Path jobKeyFile;
  private boolean acceptsPlainStore;

  /**
   * @param context supplies the library if a server runs the command; overrides {@code --store}
   */
  StoreAccess(
      Intarsia program,
      Argument<Path> store,
      Argument<Path> keyFile,
      Intarsia.Locator locator,
      @Nullable ServerContext context) {
    this.program = program;
    this.streams = program.streams();
    this.store = store;
    this.keyFile = keyFile;
    this.locator = locator;
    this.context = context;
  }

  /** With {@code -v}, logs which store is used. */
  void logStore() {
    if (program.isVerbose()) {
      program.progress().inform("using store " + name());
    }
  }

  /** Names the store if the host has another one, unless {@code --store} selected it. */
  public void warnOfOtherStores() {
    String warning = otherStores();
    if (warning != null && !program.isNightlyStep()) {
      program.progress().inform(warning);
    }
  }

  /** Returns the warning about the host's other stores, or null if there is none. */
  public @Nullable String otherStores() {
    return context == null && store.isAbsent() && mirror() == null
        ? HostStores.of(streams.environment()).warning(configuredPath())
        : null;
  }

  /** The option, variable or file that selects the store; null for {@code ~/.intarsia}. */
  public @Nullable String storeSource() {
    return chosen().source();
  }

  /**
   * The store's directory.
   *
   * @throws ParameterException if the store is accessed through a server, or is a mirror
   */
  public Path storeDirectory() {
    if (server() != null) {
      throw program.wrongUsage(
          "this command needs direct access to the store; specify its directory with --store");
    }
    MirrorAddress mirror = mirror();
    if (mirror != null) {
      throw program.wrongUsage(mirror.refusal("this command"));
    }
    return configuredPath().toAbsolutePath().normalize();
  }

  /** The store that {@code --store} names, or null. */
  public @Nullable String storeOption() throws IOException {
    return store.isAbsent() ? null : locationText(store.get());
  }

  /** The given options that select and unlock the store, for a command that is suggested. */
  public List<String> options() throws IOException {
    List<String> words = new ArrayList<>();
    if (!store.isAbsent()) {
      words.addAll(List.of("--store", name()));
    }
    if (!keyFile.isAbsent()) {
      words.addAll(List.of("--key-file", keyFile.get().toAbsolutePath().toString()));
    }
    return words;
  }

  /** The store that the host's configuration file names, or null. */
  public @Nullable String hostStore() throws IOException {
    DefaultStore ofHost = DefaultStore.ofHost(streams.environment());
    return ofHost == null ? null : locationText(ofHost.location());
  }

  /** Uses the nightly job's store if the user has none, and its key file if no key is given. */
  public synchronized void defaultToNightlyJob() {
    if (context != null) {
      return;
    }
    HostStores host = HostStores.of(streams.environment());
    if (storeSource() == null && Files.notExists(configuredPath(), LinkOption.NOFOLLOW_LINKS)) {
      chosen = Objects.requireNonNullElse(host.expectedJobStore(), chosen());
    }
    if (!keys().isConfigured()) {
      jobKeyFile = host.jobKeyFile(configuredPath());
    }
  }

  private Path configuredPath() {
    return chosen().location();
  }

  /** The store, and what selects it. */
  public synchronized DefaultStore chosen() {
    if (chosen == null) {
      Path option = store.orNull();
      try {
        if (option != null) {
          chosen = new DefaultStore(option, "--store", typedOption(option));
        } else if (context != null) {
          // never opened: a server's commands must not depend on configuration files
          chosen = DefaultStore.inHome(Path.of("/"));
        } else {
          chosen = DefaultStore.of(streams.environment());
        }
      } catch (IOException e) {
        throw program.wrongUsage(String.valueOf(e.getMessage()));
      }
    }
    return chosen;
  }

  /** The option may come before or after the command's name. */
  private String typedOption(Path value) {
    OptionSpec after = program.running().getParseResult().matchedOption("--store");
    List<String> typed = after == null ? store.typed() : after.originalStringValues();
    return typed.isEmpty() ? value.toString() : typed.getLast();
  }

  /** Null unless the store is a mirror. */
  public @Nullable MirrorAddress mirror() {
    try {
      return context == null ? MirrorAddress.parse(chosen().text()) : null;
    } catch (LibraryException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  /** The store's absolute path or address, without credentials. */
  public String name() {
    Object address = mirror() == null ? server() : mirror();
    return (address == null ? storeDirectory() : address).toString();
  }

  /** The server's address, or null for a store that is accessed directly. */
  public @Nullable ServerAddress server() {
    try {
      ServerAddress server = ServerAddress.parse(configuredPath().toString());
      if (server == null && context == null && mirror() == null) {
        LocalPath.ofStore(configuredPath());
      }
      return server;
    } catch (LibraryException e) {
      throw program.wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  /** Whether this command opens the store directly, not through a server or within one. */
  public boolean opensStoreItself() {
    return context == null && server() == null;
  }

  LibraryServices open() throws IOException {
    if (context != null) {
      return context.library();
    }
    ServerAddress server = server();
    if (server != null) {
      if (!keyFile.isAbsent()) {
        throw new KeyException("--key-file cannot be used with a server, which holds its own key");
      }
      return open(server);
    }
    StoreBackend place = place();
    if (!keyFile.isAbsent() && isUnencrypted(place)) {
      throw new KeyException(
          (place.isMirror() ? place.name() : place.directory())
              + " is not encrypted; omit --key-file");
    }
    try {
      return LocalServices.of(Libraries.open(place, keys(), Principal.ofProcess()));
    } catch (NoSuchStoreException e) {
      throw new NoSuchStoreException(
          place.name(),
          store.isAbsent() ? null : storeDirectory(),
          storeSource() != null && mirror() == null && !isCluster());
    }
  }

  private static boolean isUnencrypted(StoreBackend place) throws IOException {
    try {
      return place.exists() && !StoreKeys.exist(place);
    } catch (RecoveryNeededException e) {
      return false; // unknown until repair has run
    }
  }

  /** Opens the library of a server. */
  public LibraryServices open(ServerAddress server) throws IOException {
    return RemoteLibrary.open(new SavedTokens(streams.environment()).access(server));
  }

  /** The library with its live images on this host, even if it is a server's. */
  public LibraryServices withLocalClones(LibraryServices library) {
    ServerAddress server = context == null ? server() : null;
    return server == null
        ? library
        : ClientClones.of(
            library, new SavedTokens(streams.environment()).clones(server), program::note);
  }

  /** Like {@link #withLocalClones}, but null unless a server's client has this live image. */
  public @Nullable LibraryServices withLocalClone(LibraryServices library, String live)
      throws IOException {
    if (context != null || server() == null) {
      return null;
    }
    LibraryServices here = withLocalClones(library);
    return here.liveRecords().list().stream().anyMatch(each -> each.name().equals(live))
        ? here
        : null;
  }

  public StoreBackend place() throws IOException {
    MirrorAddress mirror = mirror();
    return mirror == null ? place(storeDirectory()) : place(mirror);
  }

  /** Opens a mirror, which stays open until the command ends. */
  public StoreBackend place(MirrorAddress mirror) throws IOException {
    return locator.find(mirror, program);
  }

  void closeMirrors() {
    locator.closeMirrors();
  }

  public StoreBackend place(Path named) throws IOException {
    StoreBackend location = locator.find(named, program);
    if (!acceptsPlainStore) {
      new EncryptedPlaces(program).check(location, named);
    }
    return location;
  }

  /** Notes that the store, which has just been created, is encrypted. */
  public void rememberEncrypted() {
    if (!isCluster()) {
      new EncryptedPlaces(program).remember(storeDirectory());
    }
  }

  /** Opens a plain store even where an encrypted one was, so that the user can accept it. */
  public void acceptPlainStore() {
    acceptsPlainStore = true;
  }

  /** Refuses to write to a home directory's store under sudo, if the host has another one. */
  void requireChosenUnderSudo() {
    String others =
        streams.environment().containsKey("SUDO_USER") && storeSource() == null
            ? otherStores()
            : null;
    if (others != null) {
      throw program.wrongUsage(
          "under sudo, a command that writes needs --store: it would be " + others);
    }
  }

  /** Whether {@code --store} names a cluster file. */
  public boolean isCluster() {
    return mirror() == null && Files.isRegularFile(storeDirectory());
  }

  /** The source of the store's key, used only if it is encrypted. */
  public KeyInput keys() {
    return keys(keyFile.isAbsent() ? jobKeyFile : keyFile.get());
  }

  /** The source of a key that is in a file or, for null, comes from the key command or a prompt. */
  public synchronized KeyInput keys(@Nullable Path file) {
    return keyInputs.computeIfAbsent(file, _ -> new KeyInput(file, streams, program::note));
  }

  public @Nullable Path keyFile() {
    return keyFile.orNull();
  }

  /** Refuses an output that would replace the store's key, its cluster file or one of its files. */
  public void requireOutside(Path output) throws IOException {
    FileArguments.requireDistinct(output, keyFile.isAbsent() ? jobKeyFile : keyFile.get());
    String command = streams.environment().getOrDefault("INTARSIA_KEY_COMMAND", "");
    for (String word : command.split("[\\s<'\"]+", -1)) {
      FileArguments.requireDistinct(output, Path.of(word));
    }
    if (opensStoreItself()
        && mirror() == null
        && Files.isRegularFile(output)
        && output.toRealPath().startsWith(storeDirectory().toRealPath())) {
      throw new LibraryException(
          "'" + output + "' is part of the store; specify another file as the output");
    }
  }

  /** Refuses to create an unencrypted store while a key is configured. */
  public void requireNoKey() throws KeyException {
    if (!keyFile.isAbsent()) {
      throw new KeyException("--key-file requires --encrypt when creating a store");
    }
    if (keys().isConfigured()) {
      throw new KeyException(
          "refusing to create an unencrypted store while $INTARSIA_KEY_COMMAND is set; run"
              + " 'intarsia init --encrypt', or unset the variable");
    }
  }

  /**
   * Opens the store, and creates it first only if it is {@code ~/.intarsia}. For unattended
   * commands: any other store that is missing may be on a file system that is not mounted.
   */
  public LibraryServices openOrCreateDefault() throws IOException {
    return chosen().source() == null ? openOrCreate(null) : open();
  }

  /**
   * Opens the store. Unless {@code --store} names it, a missing store is created first.
   *
   * @param first an image that must be readable for the store to be created, or null
   */
  public LibraryServices openOrCreate(@Nullable CheckInRequest first) throws IOException {
    if (!opensStoreItself()) {
      return open();
    }
    Path directory = storeDirectory();
    if (store.isAbsent() && !Store.exists(directory) && mayCreate(directory)) {
      chosen().requireParent();
      if (keys().isConfigured()) {
        throw new KeyException(
            "no store found in "
                + directory
                + "; create an encrypted one with 'intarsia init --encrypt'");
      }
      if (new EncryptedPlaces(program).contains(directory)) {
        throw new LibraryException(
            "the encrypted store in "
                + directory
                + " is missing; mount its disk, or create a new one with 'intarsia init'");
      }
      if (first != null) {
        CheckIn.requireImage(first);
      }
      try {
        LibraryServices created = LocalServices.of(Libraries.create(directory, DEFAULT_CHUNK_SIZE));
        program.hint("created a store in " + directory);
        return created;
      } catch (StoreExistsException e) {
        return open(); // a concurrent check-in created it, or the header is lost
      }
    }
    return open();
  }

  /**
   * Leaves an existing directory alone, since it may be a mount point, unless it is a partial
   * store.
   */
  private static boolean mayCreate(Path directory) {
    return !Files.exists(directory, LinkOption.NOFOLLOW_LINKS)
        || Files.isDirectory(directory.resolve("packs"));
  }

  /** The absolute path or the address of a store. */
  public static String locationText(Path store) throws LibraryException {
    ServerAddress server = ServerAddress.parse(store.toString());
    return server == null
        ? LocalPath.ofStore(store).toAbsolutePath().normalize().toString()
        : server.toString();
  }
}
