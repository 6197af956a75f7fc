package io.intarsia.cluster.database;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;

/** Work without a result, usually on the database. */
@FunctionalInterface
public interface Task {
  void run() throws IOException;

  /**
   * Runs a task and ignores its failure, for work that is repeated or whose effect expires anyway.
   */
  static void attempt(Task task) {
    try {
      task.run();
    } catch (IOException e) {
      DebugLog.ignored("a periodic database task failed", e);
      return;
    }
  }
}
