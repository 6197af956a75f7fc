package io.intarsia.server.job;

import io.intarsia.library.LocalServices;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

@FunctionalInterface
public interface JobWork {
  /**
   * Runs the job.
   *
   * @param library with the owner's permissions; closed afterwards
   * @param progress must be called regularly; it throws if the job was cancelled
   * @return a JSON document, or null
   */
  @Nullable String run(LocalServices library, Progress progress) throws IOException;
}
