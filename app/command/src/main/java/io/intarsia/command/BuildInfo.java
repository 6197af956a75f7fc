package io.intarsia.command;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// The program's version, from a resource that the build generates, and the location of its manual.
///
/// @param name `intarsia`
/// @param version its release number
/// @param commit its Git commit
public record BuildInfo(String name, String version, String commit) {

  public static BuildInfo read() throws IOException {
    Properties build = new Properties();
    try (InputStream in =
        BuildInfo.class.getResourceAsStream("/io/intarsia/cli/build.properties")) {
      if (in != null) {
        build.load(in);
      }
    }
    return new BuildInfo(
        "intarsia",
        build.getProperty("version", "unknown version"),
        build.getProperty("commit", "unknown commit"));
  }

  /** Finds the directory that contains the manual, in a source tree or an installed package. */
  public static @Nullable Path documents() {
    Path launcher = Path.of(System.getProperty("intarsia.launcher", "/usr/bin/intarsia"));
    for (String candidate : List.of(".", "../share/doc/intarsia")) {
      Path documents = launcher.resolveSibling(candidate).normalize();
      if (Files.exists(documents.resolve("docs/README.md"))) {
        return documents;
      }
    }
    return null;
  }

  public void print(Intarsia program) throws IOException {
    if (program.json()) {
      try (JsonOutput json = new JsonOutput(program.streams().out())) {
        json.print(this);
      }
    } else {
      try (TextOutput text = new TextOutput(program.streams().out(), false)) {
        text.line(name + " " + version + " (" + commit + ")");
      }
    }
  }
}
