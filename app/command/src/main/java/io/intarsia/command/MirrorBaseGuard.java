package io.intarsia.command;

import io.intarsia.library.LibraryServices;
import io.intarsia.live.MirrorBases;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.util.List;

/** Looks after the bases of this host's live images on mirrors. */
public final class MirrorBaseGuard {
  private MirrorBaseGuard() {}

  /** Keeps them from being removed or freed. */
  public static void protect(LibraryServices library, Intarsia program) throws IOException {
    if (!program.isRunByServer()) {
      new MirrorBases(library, program.streams().environment())
          .protect(List.of(), program.progress());
    }
  }

  /** Warns of those that are in danger, and returns whether there may be any. */
  public static boolean warn(LibraryServices library, Intarsia program) {
    if (program.isRunByServer()) {
      return false; // the server's own live images are not its clients' concern
    }
    try {
      List<String> dangers = new MirrorBases(library, program.streams().environment()).dangers();
      dangers.forEach(program::note);
      return !dangers.isEmpty();
    } catch (IOException e) {
      program.note("cannot check the live images on mirrors: " + Failure.of(e).message());
      return true;
    }
  }
}
