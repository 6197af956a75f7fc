package io.intarsia.cluster.node;

import io.intarsia.cluster.ClusterLocation.Parts;
import io.intarsia.cluster.database.Task;
import io.intarsia.store.error.RecoveryNeededException;
import java.io.IOException;
import java.util.function.Consumer;

/** Keeps a node away from a lost or outdated database until it is repaired. Thread-safe. */
final class RecoveryWatch {
  private final Parts parts;
  private final DatabaseMirror mirror;
  private final Reachability reachability;
  private final Consumer<String> warnings;
  private boolean isWaiting;

  RecoveryWatch(
      Parts parts, DatabaseMirror mirror, Reachability reachability, Consumer<String> warnings) {
    this.parts = parts;
    this.mirror = mirror;
    this.reachability = reachability;
    this.warnings = warnings;
  }

  /** Fails unless the database is in service. */
  synchronized void requireDatabase() throws IOException {
    try {
      parts.log().timeline();
    } catch (RecoveryNeededException e) {
      reachability.markDown(e);
      if (!isWaiting) {
        isWaiting = true;
        warnings.accept(e.getMessage() + "; running VMs can read, but their flushes wait");
        Task.attempt(() -> parts.recovery().readIfAhead(mirror::add));
      }
      throw e;
    }
    if (isWaiting) {
      isWaiting = false;
      warnings.accept("the database has been recovered");
    }
  }
}
