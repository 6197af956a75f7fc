package io.intarsia.nightly.worker;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupTask;
import java.io.IOException;
import java.util.function.Consumer;

/** Backs up VMs one after another. It neither runs hooks nor records the outcomes. */
public interface BackupWorker extends AutoCloseable {
  /**
   * @param out receives the lines of the report, and {@code err} the warnings
   * @throws IOException if the worker has failed without an outcome
   */
  BackupOutcome backUp(
      BackupTask task, Consumer<String> out, Consumer<String> err, Consumer<TaskProgress> progress)
      throws IOException;

  /** Releases the store. */
  @Override
  void close();
}
