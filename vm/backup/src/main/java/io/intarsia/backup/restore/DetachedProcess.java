package io.intarsia.backup.restore;

import io.intarsia.bytes.ShellQuoting;
import io.intarsia.library.error.LibraryException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A server in a session of its own. It ends with the host. Its messages lie beside its socket. */
final class DetachedProcess implements DiskService {
  private static final long SECONDS_TO_END = 30;

  @Override
  public boolean has(String name) {
    return false; // only its socket tells
  }

  @Override
  public Restored.Server start(Task task, Undo undo) throws IOException {
    List<String> words = new ArrayList<>(List.of("setsid"));
    words.addAll(task.program().words());
    words.add("nbd");
    words.addAll(task.exports());
    words.addAll(List.of("--listen", "unix:" + task.socket()));
    if (task.user() != Hypervisor.ownUser()) {
      words.addAll(List.of("--socket-user", Integer.toString(task.user())));
    }
    Path log = task.socket().resolveSibling(task.name() + ".log");
    if (!Files.exists(log)) {
      undo.createFile(log);
    }
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectInput(new File("/dev/null"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(task.program().variables());
    Process process = builder.start();
    undo.add("process " + process.pid(), () -> stop(process, task.socket()));
    if (!Greeting.await(task.socket(), process::isAlive)) {
      String said = Files.readString(log).lines().reduce("no answer", (_, last) -> last);
      throw new LibraryException(
          "the server of the live images does not start: " + said.replaceFirst("^intarsia: ", ""));
    }
    return new Restored.Server(
        "process " + process.pid(),
        task.socket(),
        "kill " + process.pid(),
        ShellQuoting.of(words) + " &");
  }

  private static void stop(Process process, Path socket) throws IOException {
    process.destroy();
    process.onExit().completeOnTimeout(process, SECONDS_TO_END, TimeUnit.SECONDS).join();
    process.destroyForcibly().onExit().join();
    Files.deleteIfExists(socket);
  }
}
