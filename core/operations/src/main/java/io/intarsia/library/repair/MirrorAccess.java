package io.intarsia.library.repair;

import io.intarsia.library.progress.Progress;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What a library can do with mirrors if this process accesses its store directly. */
public interface MirrorAccess {
  /** Whether the store is itself a mirror, so that reading means downloading. */
  boolean isMirror();

  /** Repairs the store from these stores and image files, and then from the mirrors. */
  RepairResult repair(
      List<Path> from, List<StoreLocation> mirrors, KeySource fromKeys, Progress progress)
      throws IOException;
}
