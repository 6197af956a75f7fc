package io.intarsia.maintain.edit;

import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.mount.FrozenSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Commits a mounted live image while its file systems are frozen. Its disk file is in {@code
 * disks}.
 */
public record FlushImage(LiveImages images, Path disks, Consumer<CheckInResult> onCommit) {

  /** Returns the version, as {@code NAME@V}; the last one if nothing was written since. */
  public String run(String live) throws IOException {
    CheckInResult result;
    try (FrozenSystem frozen = FrozenSystem.of(disks.resolve(live + ".raw"))) {
      CommitRequest request = new CommitRequest(null, null, null, false);
      result = images.commit(live, request, Progress.none(), frozen);
    }
    if (result != null) {
      onCommit.accept(result);
      result.requireNotRefused();
      return result.image() + "@" + result.version();
    }
    String base = images.find(live).base();
    if (base == null) {
      throw new LibraryException("nothing has been written to '" + live + "' yet");
    }
    return base;
  }
}
