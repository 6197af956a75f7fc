package io.intarsia.maintain.update;

import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.agent.Program;
import io.intarsia.maintain.edit.BootGuard;
import io.intarsia.maintain.edit.NewIdentity;
import io.intarsia.maintain.edit.NextVersion;
import io.intarsia.maintain.rebase.layout.HiddenFiles;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.HostKeys;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.ScriptDirectory;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The shell command that {@code patch --run} runs in an updated system. */
public record UpdateCommand(String command, Duration timeout) {
  private static final String SCRIPT = "run.sh";

  /** On the command's first line, so that the shell's messages have the right line numbers. */
  private static final String PREFIX =
      "exec >&2 </dev/null; export PATH=" + Program.PATH + " DEBIAN_FRONTEND=noninteractive; ";

  /**
   * Adds the result as the next version of its image. Returns null if nothing was written.
   *
   * @throws BadChangeException if the command fails
   */
  public @Nullable CheckInResult run(
      Systems systems, ImageReference version, CommitRequest commit, Progress progress)
      throws IOException {
    NextVersion next = NextVersion.begin(systems.library(), systems.images(), version.name());
    Consumer<String> warn = note -> progress.note(version + ": " + note);
    try (TemporaryImage live =
        systems.images().createTemporary("run-" + next.image(), version, null)) {
      BootGuard guard = BootGuard.of(systems.images(), live);
      OpenSystem system = systems.open(live.name(), Systems.Scope.forPackages());
      try (system) {
        HiddenFiles hidden = new HiddenFiles(system);
        HostKeys hostKeys = new HostKeys(system.files());
        execute(system);
        if (!system.isChanged()) {
          return null;
        }
        hostKeys.restore(warn);
        hidden.requireUnchanged();
        system.requireBootable();
        system.relabel(warn);
      } finally {
        system.requireNoLostWrites();
      }
      guard.requireStillBootable();
      CheckInResult result = next.commit(live, commit, progress);
      if (result != null) {
        result.notes().forEach(warn);
        new NewIdentity(systems.library()).warnings(result).forEach(progress::note);
      }
      return result;
    }
  }

  private void execute(OpenSystem system) throws IOException {
    try (ScriptDirectory directory = new ScriptDirectory(system, timeout)) {
      Files.writeString(directory.files().resolve(SCRIPT), PREFIX + command + "\n");
      int status = directory.runSilently(SCRIPT, List.of());
      if (status != 0) {
        throw new BadChangeException(
            "the command of --run failed with exit status "
                + status
                + directory.errors().indented());
      }
    }
  }
}
