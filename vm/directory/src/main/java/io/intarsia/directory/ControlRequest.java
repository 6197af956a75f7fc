package io.intarsia.directory;

import io.intarsia.directory.checkpoint.Checkpoints;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.library.maintenance.DirectoryUsage;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** What other commands ask of a directory. Arguments and answers are lists of texts. */
enum ControlRequest {
  /** The four numbers of a {@link DirectoryUsage}. */
  USAGE,
  /** For each damage, the file and what is wrong with it. */
  DAMAGE,
  /** For the hidden versions that are given, pairs of a version and a path that needs it. */
  PATHS,
  /** Stores all pending writes and takes a checkpoint. Answers with the files that failed. */
  CHECKPOINT,
  /** One text if {@link DirectoryRow#hasGaps}, otherwise none. */
  GAPS,
  /** Takes a checkpoint even if nothing has changed. */
  RENEW_CHECKPOINT,
  /** Removes the versions that no file needs. */
  RELEASE;

  /** gc goes ahead without the directory if a check-in takes longer than this. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofMinutes(1);

  boolean changes() {
    return this != USAGE && this != DAMAGE && this != PATHS;
  }

  List<String> answer(OpenDirectory directory, List<String> arguments) throws IOException {
    Checkpoints checkpoints = directory.checkpoints();
    switch (this) {
      case CHECKPOINT -> {
        return checkpoints.takeComplete();
      }
      case GAPS -> {
        return new DirectoryRow(directory.files().names()).hasGaps() ? List.of(name()) : List.of();
      }
      case RENEW_CHECKPOINT -> {
        directory.files().names().markChanged();
        checkpoints.takeOrFail();
      }
      case RELEASE -> {
        try (Closeable lock = checkpoints.storer().tryExclude(RELEASE_TIMEOUT)) {
          if (lock == null) {
            throw new IOException("it is busy storing a file");
          }
          directory.reclaimer().release();
        }
      }
      case USAGE, DAMAGE, PATHS -> {
        directory.files().flushAttributes();
        return answer(directory.reports(), arguments);
      }
    }
    return List.of();
  }

  /** For a request that changes nothing. */
  List<String> answer(DirectoryReports reports, List<String> arguments) throws IOException {
    List<String> answer = new ArrayList<>();
    if (this == USAGE) {
      DirectoryUsage usage = reports.usage();
      Stream.of(usage.files(), usage.sizeBytes(), usage.deduplicatedBytes(), usage.pendingBytes())
          .forEach(number -> answer.add(number.toString()));
    } else if (this == DAMAGE) {
      for (Damage damage : reports.damage()) {
        Collections.addAll(answer, damage.file(), damage.what());
      }
    } else {
      for (String version : arguments) {
        reports.paths(version).forEach(path -> Collections.addAll(answer, version, path));
      }
    }
    return answer;
  }
}
