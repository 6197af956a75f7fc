package io.intarsia.maintain.system;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.CapturedStreams;
import io.intarsia.maintain.agent.LastLines;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.cache.Downloads;
import io.intarsia.maintain.cache.PackageCache;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A private host directory from which scripts run inside an opened system. They can read {@link
 * #files} at {@code /run/packages}, and write to {@code /run/cache}, which the host reads only
 * through the agent.
 */
public final class ScriptDirectory implements AutoCloseable {
  /** With {@code LC_ALL=C.UTF-8}, each of thousands of small programs would load twelve files. */
  private static final Map<String, String> VARIABLES =
      Map.of(
          "PATH", "/usr/sbin:/usr/bin:/sbin:/bin",
          "LC_ALL", "",
          "LANG", "C",
          "LC_MESSAGES", "C",
          "LC_COLLATE", "C",
          "LC_CTYPE", "C.UTF-8");

  private final OpenSystem system;
  private final Duration timeout;
  private final Path path;
  private String output = "";
  private LastLines errors = new LastLines();

  /** The timeout applies to each script. */
  public ScriptDirectory(OpenSystem system, Duration timeout) throws IOException {
    this.system = system;
    this.timeout = timeout;
    this.path = system.backend().createScratch();
    Files.createDirectory(files());
    Files.setPosixFilePermissions( // apt downloads as an unprivileged user
        Files.createDirectory(path.resolve("cache")), PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  public Path files() {
    return path.resolve("packages");
  }

  public PackageCache cache() {
    return system.sharing().cache();
  }

  /** The lists and packages in {@code /run/cache}, for the sources that the system has now. */
  public Downloads downloads() throws IOException {
    return new Downloads(
        cache(), system.backend(), system.files(), path, system.sharing().isTrusted());
  }

  /** A regular file below {@code /run/cache}; null if there is none, or it is too large. */
  public @Nullable String readCache(String file, int maxBytes) throws IOException {
    Backend backend = system.backend();
    return file.contains("../")
        ? null
        : backend.agent().ownFiles().read(backend.share(path) + "/cache/" + file, maxBytes);
  }

  /** Adds a script from the resources of a class's package. */
  public void add(Class<?> owner, String script) throws IOException {
    try (InputStream in = owner.getResourceAsStream(script)) {
      Files.copy(
          Objects.requireNonNull(in), files().resolve(script), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Returns the exit status. The user sees the script's standard error. */
  public int run(String script, List<String> arguments) throws IOException {
    return run(script, arguments, new CapturedStreams("", true));
  }

  private int run(String script, List<String> arguments, CapturedStreams streams)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "/run/packages/" + script));
    command.addAll(arguments);
    String shared = system.backend().share(path);
    int status = system.run(command, VARIABLES, streams, timeout, shared);
    output = streams.outputText();
    return status;
  }

  /** Returns the exit status, and leaves the script's standard error to {@link #errors}. */
  public int runSilently(String script, List<String> arguments) throws IOException {
    CapturedStreams streams = CapturedStreams.silent();
    errors = streams.lastErrors();
    try {
      return run(script, arguments, streams);
    } catch (LibraryException e) {
      throw new LibraryException(e.getMessage() + errors.indented(), e);
    }
  }

  /** The standard error of the latest silent script. */
  public LastLines errors() {
    return errors;
  }

  /** The standard output of the latest script. */
  public String output() {
    return output;
  }

  /** Hides the contents of binds in a part of the {@link #output} that is to be shown or kept. */
  public String masked(String text) {
    return system.masked(text);
  }

  @Override
  public void close() throws IOException {
    FileTrees.delete(path);
  }
}
