package io.intarsia.cli.command;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.command.BuildInfo;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.ProgressTicks;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** Turns the debug log on if the environment asks for it. A failure is only a warning. */
public final class DebugSetting {
  private DebugSetting() {}

  public static void apply(Map<String, String> environment, PrintStream err) {
    String file = environment.getOrDefault(DebugLog.VARIABLE, "");
    if (file.isEmpty() || DebugLog.isOn()) {
      return;
    }
    Consumer<IOException> warning =
        e -> {
          // The nightly job warns once for all its steps.
          if (!environment.containsKey(ProgressTicks.VARIABLE)) {
            err.println(
                "intarsia: warning: cannot write the debug log: "
                    + MessageLine.safe(Failure.of(e).message()));
          }
        };
    try {
      DebugLog.open(Path.of(file), warning);
      BuildInfo build = BuildInfo.read();
      DebugLog.event(
          "Intarsia {} ({}), Java {} on Linux {} {}, heap limit {} MiB, parent process {}",
          DebugLog.name(build.version()),
          DebugLog.name(build.commit()),
          DebugLog.name(Runtime.version().toString()),
          DebugLog.name(System.getProperty("os.version", "")),
          DebugLog.name(System.getProperty("os.arch", "")),
          Budget.maxHeap() >> 20,
          ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(null));
    } catch (IOException e) {
      warning.accept(e);
    } catch (InvalidPathException e) {
      warning.accept(new IOException("its name is not valid UTF-8", e));
    }
  }
}
