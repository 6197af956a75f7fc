package io.intarsia.library.repair;

import io.intarsia.bytes.ShellQuoting;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatuses;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Points to a store's mirrors, which keep lost data until the damaged versions are removed. */
final class MirrorHint {
  private MirrorHint() {}

  /** The lines to show if damage remains; none if the store was never mirrored. */
  static List<String> lines(Workspace workspace) throws IOException {
    if (!Files.isDirectory(workspace.directory().resolve("mirrors"))) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "this store has a mirror, which may still have the lost data. Do not remove the damaged versions yet, or the"
            + " next update deletes that data. Restore the mirror into a new directory SCRATCH, and repair from it:");
    List<MirrorStatus> mirrors = new MirrorStatuses(workspace).list();
    for (MirrorStatus mirror : mirrors) {
      Instant updated = mirror.updated();
      lines.add(
          restore(ShellQuoting.of(mirror.destination()))
              + (updated == null ? "" : "  # updated " + updated.truncatedTo(ChronoUnit.SECONDS)));
    }
    if (mirrors.isEmpty()) {
      lines.add(restore("REMOTE")); // earlier releases did not record the name
    }
    String store = ShellQuoting.of(workspace.directory().toAbsolutePath().toString());
    lines.add("  intarsia --store " + store + " repair --from SCRATCH");
    return lines;
  }

  private static String restore(String remote) {
    return "  intarsia --store SCRATCH mirror --restore " + remote;
  }
}
