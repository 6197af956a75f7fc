package io.intarsia.maintain.agent;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The agent's Python sources, copied to a directory of the host. */
public record AgentProgram(Path directory) {
  /** The distribution's own, not one that the user's PATH selects. */
  public static final Path PYTHON = Path.of("/usr/bin/python3");

  private static final List<String> MODULES =
      List.of("agent", "channel", "confinement", "files", "linux", "privileges", "programs");

  public static void requirePython() throws LibraryException {
    if (!Files.isExecutable(PYTHON)) {
      throw new LibraryException(PYTHON + " is not installed; " + HostPackage.PYTHON.advice());
    }
  }

  /** Creates the directory. */
  public static AgentProgram copyTo(Path directory) throws IOException {
    requirePython();
    Files.createDirectory(directory);
    for (String module : MODULES) {
      try (InputStream in = AgentProgram.class.getResourceAsStream(module + ".py")) {
        Files.copy(Objects.requireNonNull(in), directory.resolve(module + ".py"));
      }
    }
    return new AgentProgram(directory);
  }

  /** The command, which needs no variables. */
  public List<String> command(String... arguments) {
    List<String> command = new ArrayList<>(List.of(PYTHON.toString(), "-EsS", "-X", "utf8"));
    command.add(directory.resolve("agent.py").toString());
    command.addAll(List.of(arguments));
    return command;
  }
}
