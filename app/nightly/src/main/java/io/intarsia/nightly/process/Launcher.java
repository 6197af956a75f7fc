package io.intarsia.nightly.process;

import java.nio.file.Path;
import java.util.List;

/** The command that starts another instance of this program. */
public final class Launcher {
  private Launcher() {}

  /** The script that started this program, or else the same JVM and class path. */
  public static List<String> words() {
    String script = System.getProperty("intarsia.launcher");
    return script != null
        ? List.of(Path.of(script).toAbsolutePath().toString())
        : List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            "io.intarsia.cli.Main");
  }
}
