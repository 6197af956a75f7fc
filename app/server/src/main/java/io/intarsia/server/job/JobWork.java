package io.intarsia.server.job;

import io.intarsia.library.Library;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a job does. */
@FunctionalInterface
public interface JobWork {
  /**
   * Does it.
   *
   * @param library as the job's owner has it; closed afterwards
   * @param progress has to be told; it ends the work of a job that was cancelled by an exception
   * @return a JSON document, or null
   */
  @Nullable String run(Library library, Progress progress) throws IOException;
}
