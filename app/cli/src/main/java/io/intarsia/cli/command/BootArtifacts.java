package io.intarsia.cli.command;

import io.intarsia.boot.probe.BootResult;
import io.intarsia.command.Intarsia;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The saved files of a boot test. Each is null if there is none. */
public record BootArtifacts(@Nullable Path consoleLog, @Nullable Path screenshot) {
  /**
   * Replaces the files of an earlier test. A failure is only a warning, since the result stands.
   *
   * @param directory null for the version's directory in the user's state directory
   */
  public static BootArtifacts save(Intarsia program, BootResult result, @Nullable Path directory) {
    Path target =
        (directory == null ? defaultDirectory(program, result) : directory).toAbsolutePath();
    String log = result.consoleLog();
    try {
      Files.createDirectories(
          target,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      return new BootArtifacts(
          write(
              target.resolve("console.log"),
              log.isEmpty() ? null : log.getBytes(StandardCharsets.UTF_8)),
          write(target.resolve("screen.png"), result.screenshot()));
    } catch (IOException e) {
      program.note("cannot save the console log and screenshot: " + Failure.of(e).message());
      return new BootArtifacts(null, null);
    }
  }

  private static Path defaultDirectory(Intarsia program, BootResult result) {
    return stateDirectory(program).resolve("test-boot/" + result.image());
  }

  /** Where the user's VMs keep their console logs and SSH settings. */
  public static Path vmDirectory(Intarsia program) {
    return stateDirectory(program).resolve("vm").toAbsolutePath();
  }

  private static Path stateDirectory(Intarsia program) {
    Map<String, String> environment = program.streams().environment();
    String state = environment.getOrDefault("XDG_STATE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return (state.startsWith("/") ? Path.of(state) : Path.of(home, ".local/state"))
        .resolve("intarsia");
  }

  private static @Nullable Path write(Path file, byte @Nullable [] bytes) throws IOException {
    Files.deleteIfExists(file);
    return bytes == null ? null : Files.write(file, bytes);
  }
}
