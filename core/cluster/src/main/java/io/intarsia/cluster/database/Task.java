package io.intarsia.cluster.database;

import java.io.IOException;

/** Work without a result, usually on the database. */
@FunctionalInterface
public interface Task {
  void run() throws IOException;

  /** Runs a task that may fail, because it is repeated or what it would remove expires. */
  static void attempt(Task task) {
    try {
      task.run();
    } catch (IOException e) {
      return;
    }
  }
}
