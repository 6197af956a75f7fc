package io.intarsia.cli.command.modify;

import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import io.intarsia.nightly.SystemdTimer;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Tells the store of the packaged timer's runs, so that it notices when they stop. */
final class PatchTimer {
  private static final String TIMER = "intarsia-patch.timer";

  private PatchTimer() {}

  /** Does nothing for a run by hand. systemd sets TRIGGER_UNIT only since version 250. */
  static void recordRun(Intarsia program, LibraryServices library, List<String> images) {
    boolean isTriggered = TIMER.equals(program.streams().environment().get("TRIGGER_UNIT"));
    Instant next =
        SystemdTimer.isService("intarsia-patch.service") ? SystemdTimer.nextRun(TIMER) : null;
    if (isTriggered || next != null) {
      try {
        String host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        library.releases().recordTimer(host, next, images);
      } catch (IOException e) {
        program.note("cannot record the timer's run: " + Failure.of(e).message());
      }
    }
  }
}
