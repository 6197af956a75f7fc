package io.intarsia.maintain.mount;

import io.intarsia.bytes.file.FileTrees;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A private host directory from which scripts run inside a mounted image. They can read {@link
 * #files} at {@code /run/packages}, and write to {@code /run/cache}, which the host never reads.
 */
public final class ScriptDirectory implements AutoCloseable {
  /** Enough for a large upgrade on an emulated processor. */
  public static final Duration TIMEOUT = Duration.ofHours(4);

  private static final int MAX_OUTPUT_BYTES = 16 << 20;
  private static final int SHOWN_BYTES = 4096;
  private static final int SHOWN_LINES = 15;

  private final MountedImage mounted;
  private final Duration timeout;
  private final Path path;

  /** The timeout applies to each script. */
  public ScriptDirectory(MountedImage mounted, Path parent, Duration timeout) throws IOException {
    this.mounted = mounted;
    this.timeout = timeout;
    this.path = mounted.createScratch(parent);
    Files.createDirectory(files());
    Files.setPosixFilePermissions( // apt downloads as an unprivileged user
        Files.createDirectory(path.resolve("cache")), PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  public Path files() {
    return path.resolve("packages");
  }

  /** Adds a script from the resources of a class's package. */
  public void add(Class<?> owner, String script) throws IOException {
    try (InputStream in = owner.getResourceAsStream(script)) {
      Files.copy(Objects.requireNonNull(in), files().resolve(script));
    }
  }

  /** Returns the exit status. The user sees the script's standard error. */
  public int run(String script, List<String> arguments) throws IOException {
    return run(script, arguments, Redirect.INHERIT);
  }

  private int run(String script, List<String> arguments, Redirect errors) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "/usr/bin/env",
                "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                "LC_ALL=C.UTF-8",
                "/bin/sh",
                "/run/packages/" + script));
    command.addAll(arguments);
    return mounted.runInside(
        command, path, guest -> guest.run(path.resolve("output"), errors, timeout));
  }

  /** Runs a script silently. If it fails, throws the message and the end of its standard error. */
  public void require(String script, List<String> arguments, String failure) throws IOException {
    Path log = Files.write(path.resolve("errors"), new byte[0]);
    int status;
    try {
      status = run(script, arguments, Redirect.appendTo(log.toFile()));
    } catch (LibraryException e) {
      throw new LibraryException(e.getMessage() + lastLines(log), e);
    }
    if (status != 0) {
      throw new LibraryException(failure + lastLines(log));
    }
  }

  private static String lastLines(Path log) throws IOException {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(0, Files.size(log) - SHOWN_BYTES));
      List<String> lines =
          new String(in.readNBytes(SHOWN_BYTES), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank())
              .map(line -> "\n  " + line.replaceAll("\\p{Cc}", " ").strip())
              .toList();
      return String.join("", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
    }
  }

  /** The standard output of the latest script. */
  public String output() throws IOException {
    Path output = path.resolve("output");
    if (Files.size(output) > MAX_OUTPUT_BYTES) {
      throw new LibraryException("a program in the image printed too much");
    }
    return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    FileTrees.delete(path);
  }
}
