package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.OwnScope;
import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A server in its own session, which does not survive a reboot. It logs beside its socket. */
final class DetachedProcess implements DiskService {
  private static final long STOP_TIMEOUT_SECONDS = 30;

  @Override
  public boolean has(String name) {
    return false; // only its socket shows that it exists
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
        ProgramInput.none(OwnScope.of(words))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().putAll(task.program().variables());
    Process process = Programs.start(builder);
    undo.add("process " + process.pid(), () -> stop(process, task.socket()));
    if (!NbdGreeting.await(task.socket(), process::isAlive)) {
      String reason = Files.readString(log).lines().reduce("no answer", (_, last) -> last);
      throw new LibraryException(
          "the NBD server for the live images did not start: "
              + reason.replaceFirst("^intarsia: ", ""));
    }
    return new Restored.Server(
        "process " + process.pid(),
        task.socket(),
        "kill " + process.pid(),
        ShellQuoting.of(words) + " &");
  }

  private static void stop(Process process, Path socket) throws IOException {
    process.destroy();
    process.onExit().completeOnTimeout(process, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    process.destroyForcibly().onExit().join();
    Files.deleteIfExists(socket);
  }
}
