package io.intarsia.cluster.node;

import io.intarsia.store.range.RangeCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Warns of problems with a node's directory that an operator can fix. Not thread-safe. */
final class DirectoryCheck {
  private static final long REPEAT_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

  private final Path directory;
  private final RangeCache cache;
  private final Consumer<String> warnings;
  private @Nullable Long lastWarningNanos;

  DirectoryCheck(Path directory, RangeCache cache, Consumer<String> warnings) {
    this.directory = directory;
    this.cache = cache;
    this.warnings = warnings;
  }

  /** Warns at most once an hour. */
  void run() {
    IOException writeFailure = cache.takeWriteFailure();
    String message = null;
    if (!Files.exists(directory.resolve(NodeId.LOCK))) {
      message =
          directory
              + " was deleted; restart the node so that it can keep working during a database outage";
    } else if (writeFailure != null) {
      message =
          "the cache in "
              + directory
              + " cannot grow ("
              + writeFailure.getMessage()
              + "), so data may be fetched repeatedly; free some space or lower --cache-size";
    }
    long now = System.nanoTime();
    if (message != null
        && (lastWarningNanos == null || now - lastWarningNanos > REPEAT_INTERVAL_NANOS)) {
      lastWarningNanos = now;
      warnings.accept(message);
    }
  }
}
